package io.quiesce.access.directory;

/** A setting of single sign-on is wrong, which stops the start. */
public final class InvalidSsoSettingException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** @param value empty if the setting is missing; never a secret */
    public InvalidSsoSettingException(String name, String value, String expected) {
        super("%s is %s, expected %s".formatted(name, value.isEmpty() ? "not set" : "'" + value + "'", expected));
    }
}
