package io.quiesce.runbooks.rules;

/** The kinds of text that go into database columns, either at deployment or when a run reaches the element. */
public enum StoredTextKind {
    FILE_NAME("name of the file", 255),
    NAMESPACE("target namespace of the file", 255),
    PROCESS_ID("id", 255),
    PROCESS_NAME("name", 255),
    VERSION_TAG("version tag", 64),
    ELEMENT_ID("id", 255),
    ELEMENT_NAME("name", 255),
    DOCUMENTATION("documentation", 4000),
    PERSON("name of a person", 255),
    GROUP("name of a group", 255),
    CHOICE("name of a choice", 64),
    EVENT_NAME("name of the message or signal", 255),
    TIMER("time", 245),
    BUSINESS_KEY("business key", 255),
    VARIABLE_NAME("name of a variable", 255),
    VALUE("value of a variable", 4000),
    FORM_ID("id", 255);

    private final String label;
    private final int maxLength;

    StoredTextKind(String label, int maxLength) {
        this.label = label;
        this.maxLength = maxLength;
    }

    String label() {
        return label;
    }

    /** In characters. */
    public int maxLength() {
        return maxLength;
    }
}
