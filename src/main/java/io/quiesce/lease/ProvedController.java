package io.quiesce.lease;

/**
 * A controller whose power was seen to change with a node.
 *
 * @param address the controller's address; empty if no such change was seen
 * @param uuid the UUID that the controller reported then; empty if it reported none
 */
public record ProvedController(String address, String uuid) {

    public static final ProvedController NONE = new ProvedController("", "");

    public ProvedController {
        address = ColumnText.cut(address);
    }
}
