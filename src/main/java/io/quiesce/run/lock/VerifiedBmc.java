package io.quiesce.run.lock;

/**
 * A BMC proved to belong to a node: its power reading changed when only that node went off or on.
 *
 * @param address the BMC's address; empty if no such change was seen
 * @param uuid the UUID that the BMC reported then; empty if it reported none
 */
public record VerifiedBmc(String address, String uuid) {

    public static final VerifiedBmc NONE = new VerifiedBmc("", "");

    public VerifiedBmc {
        address = ColumnText.cut(address);
    }
}
