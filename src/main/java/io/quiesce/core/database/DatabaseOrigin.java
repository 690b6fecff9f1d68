package io.quiesce.core.database;

/**
 * Decides from a database's contents before this start whether it belongs to a lab.
 *
 * @param owner the owner recorded in the database
 * @param people whether the database has any login
 * @param runs whether the database has any run
 * @param labAdministrator whether a lab made the login {@code admin}, and no engine with an inventory has started since
 * @param file whether it is an H2 file, which only one engine can use; several engines may share PostgreSQL
 */
record DatabaseOrigin(Owner owner, boolean people, boolean runs, boolean labAdministrator, boolean file) {

    enum Owner {
        /** The database does not name its owner. */
        UNKNOWN,
        LAB,
        REAL_HOSTS
    }

    boolean isOfLab() {
        return switch (owner) {
            case LAB -> true;
            case REAL_HOSTS -> false;
            case UNKNOWN -> labAdministrator ? file || !runs : !people && !runs;
        };
    }
}
