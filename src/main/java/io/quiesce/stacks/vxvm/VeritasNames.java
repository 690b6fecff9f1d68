package io.quiesce.stacks.vxvm;

import java.util.regex.Pattern;

/** Validates names before they become command arguments. Quoting makes an invalid name harmless, but not useful. */
public final class VeritasNames {

    private static final Pattern OF_VCS = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]*");
    public static final Pattern OF_HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]*");
    private static final Pattern MOUNT_POINT = Pattern.compile("/[^\\p{Cntrl}]*");

    private static final Pattern MOUNT_OPTIONS = Pattern.compile("[^\\p{Cntrl}-][^\\p{Cntrl}]*");

    /** Excludes the comma, which would begin another mount option. */
    private static final Pattern LOCK_KEY = Pattern.compile("[A-Za-z0-9_.:@+-]+");

    private VeritasNames() {}

    public static String group(String name) {
        return require("service group", OF_VCS, name);
    }

    public static String resource(String name) {
        return require("resource of VCS", OF_VCS, name);
    }

    public static String system(String name) {
        return require("system of VCS", OF_VCS, name);
    }

    /** Validates a host name as CVM knows it. */
    public static String host(String name) {
        return require("host", OF_HOST, name);
    }

    public static String withoutDomain(String host) {
        return host.split("\\.", -1)[0];
    }

    public static String mountPoint(String path) {
        return require("mount point", MOUNT_POINT, path);
    }

    /** Validates an option list from the mount table. */
    public static String mountOptions(String options) {
        return require("list of mount options", MOUNT_OPTIONS, options);
    }

    public static String lockKey(String key) {
        return require("key of a mount's lock", LOCK_KEY, key);
    }

    public static boolean isLockKey(String key) {
        return LOCK_KEY.matcher(key).matches();
    }

    private static String require(String what, Pattern grammar, String name) {
        if (!grammar.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "a %s is called '%s', expected %s".formatted(what, name, grammar.pattern()));
        }
        return name;
    }
}
