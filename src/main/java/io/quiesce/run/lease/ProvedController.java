package io.quiesce.run.lease;

/**
 * A BMC proved to belong to a node: its power reading changed when only that node went off or on.
 *
 * @param address the BMC's address; empty if no such change was seen
 * @param uuid the UUID that the BMC reported then; empty if it reported none
 */
public record ProvedController(String address, String uuid) {

    public static final ProvedController NONE = new ProvedController("", "");

    public ProvedController {
        address = ColumnText.cut(address);
    }
}
