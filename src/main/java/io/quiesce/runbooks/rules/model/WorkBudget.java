package io.quiesce.runbooks.rules.model;

/**
 * Counts the work of checking one deployment, and ends the check when it is used up. Unlike a timeout, a count gives
 * the same answer on every host. One unit is about one operation on a hash set. Not thread-safe, unless unlimited.
 */
public final class WorkBudget {

    public static final long MAX_UNITS = 20_000_000;

    /** The cost of handing out an element: the caller usually goes on to search its XML. */
    public static final int PER_ELEMENT = 10;

    private final boolean limited;
    private long spent;

    private WorkBudget(boolean limited) {
        this.limited = limited;
    }

    public static WorkBudget forDeployment() {
        return new WorkBudget(true);
    }

    /** For reading what is deployed already. */
    public static WorkBudget unlimited() {
        return new WorkBudget(false);
    }

    /** @throws BudgetExhaustedException if the work goes beyond the budget */
    public void spend(long units) {
        if (limited) {
            spent += units;
            if (spent > MAX_UNITS) {
                throw new BudgetExhaustedException();
            }
        }
    }

    /** Unwinds the check. */
    public static final class BudgetExhaustedException extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }
}
