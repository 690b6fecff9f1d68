package io.quiesce.story.scripted;

/** What can be wrong with a scripted node. A fault lasts until the story fixes it. */
public enum Fault {
    // Any host

    UNREACHABLE,
    /** Its sshd drops new connections from Quiesce. */
    PENALTY,
    /** The node accepts the command and stays up. */
    IGNORES_SHUTDOWN,
    /** The node leaves the network and keeps its power. */
    HANGS_IN_SHUTDOWN,
    /** The node gets power and never answers. */
    HANGS_IN_BOOT,
    BMC_DEAD,
    BMC_REFUSES_LOGIN,
    /** The BMC accepts the request, and the power stays off. */
    IGNORES_POWER_ON,
    /** The BMC shows no UUID, so only a change of power can prove whose it is. */
    BMC_WITHOUT_UUID,
    /** The clock is five minutes ahead, which adds a finding to a plan. */
    CLOCK_SKEW,
    APPLICATION_DOES_NOT_STOP,
    REFUSES_REBOOT,
    /** The node takes the command to reboot, and its answer is lost. */
    REBOOT_UNANSWERED,
    /** After a reboot the node answers, but its init system is still starting. */
    BOOT_UNFINISHED,
    /** After a reboot the node has another machine id. */
    REINSTALLED_AT_REBOOT,
    /** After a reboot the node has another host name. */
    RENAMED_AT_REBOOT,
    /** The unit data.mount has failed. */
    FAILED_UNIT,
    /** The node boots its old kernel, although it has a newer one. */
    BOOTS_OLD_KERNEL,
    /** Commands do not run as root. */
    NOT_ROOT,
    /** Like {@link #IGNORES_SHUTDOWN}, but the node does reboot when it is told to. */
    IGNORES_POWER_OFF,
    /** The init system says that it is shutting down, and the node still answers. */
    STOPPING,
    PATCH_FAILS,
    MIRROR_DOWN,
    /** The repository has a newer version of a package of the stack. */
    PATCH_UPGRADES_STACK,
    /** A newer package drives out one that was installed by hand. */
    PATCH_REMOVES_PACKAGE,
    /** Somebody else's upgrade holds the lock of dpkg. */
    FOREIGN_UPGRADE,
    /** The node gets {@link #FOREIGN_UPGRADE} just as the command to reboot or to shut down arrives. */
    LATE_FOREIGN_UPGRADE,
    /** A backup holds a blocking shutdown inhibitor. */
    INHIBITOR,
    /** The command that says whether the node needs a reboot is missing. */
    NEEDED_UNKNOWN,
    /** The inventory's health check is critical. */
    UNHEALTHY,

    // Open vStorage

    /** The guests of the node ignore the request to shut down. */
    DEAF_GUESTS,
    LIBVIRT_DOWN,
    /** No snapshot of the node's volume reaches the backend. */
    FROZEN_FLUSH,
    /** A snapshot that somebody else made is still on its way to the backend. */
    FOREIGN_SNAPSHOT,
    HALTED_VOLUME,
    /** The transaction log of the node's volume is not in sync. */
    LOG_CATCHES_UP,
    /** The node's member of the Arakoon cluster voldrv does not answer. */
    ARAKOON_DOWN,
    /** The guests of the node are off again right after their start. */
    DYING_GUESTS,
    VPOOL_NOT_MOUNTED,
    /** The mount answers, and libvirt would start a guest on it, but no write succeeds. */
    VPOOL_WRITE_FAILS,
    /** The file with which the health check tests the vPool cannot be removed. */
    TEST_FILE_STAYS,
    /** The node's volumedriver came up before the backend. Its volume stays stopped until it is restarted. */
    STOPPED_VOLUME,
    /** The volumedriver of the node does not list its vPool. */
    VPOOL_NOT_LISTED,
    RABBITMQCTL_HANGS,
    /** RabbitMQ is older than 3.4. */
    NO_FORCE_BOOT,

    // VxVM

    /** The node has I/O fencing, and the port of CFS stays open when it has left. */
    GAB_PORTS_OPEN,
    /** The node refuses to close the port of CFS. */
    CFS_DOES_NOT_STOP,
    /** The program dd has the volume journal open. */
    JOURNAL_HELD,
    /** The program rman has a file open in /data. */
    MOUNT_HELD,
    /** The mount of /data is locked with the key backup. */
    MOUNT_LOCKED,
    /** The service group oradb accepts a request to stop, and goes on running. */
    GROUP_DOES_NOT_STOP,
    /** The master refuses to hand its role over. */
    MASTER_BUSY,
    /** The node reports that I/O fencing is in progress. */
    FENCING,
    /** The kernel has the volume journal open, so no process is to blame. */
    KERNEL_OPENER,
    /** The program dd opens the volume journal just as the node begins to leave. */
    REOPENED_AT_LEAVE,
    /** Another node is joining the cluster. A leave that has begun pauses. */
    OTHER_RECONFIGURATION,
    /** Like {@link #OTHER_RECONFIGURATION}, but too late to pause a leave. */
    LATE_RECONFIGURATION,
    /** The node still shows the reason of an earlier leave. */
    STALE_REASON,
    /** The node counts a node as a member that has left. */
    COUNTS_LEAVER,
    /** As VxVM 3.1 does, the node refuses to leave while a volume is open. */
    REFUSES_TO_LEAVE,
    /** The volume journal is resynchronised once the other node is out. */
    RESYNC,
    /** Like {@link #RESYNC}, with a task that gains a percent in ten minutes. */
    SLOW_RESYNC,
    /** Like {@link #RESYNC}, but over before any probe sees it. Only the counters of vxstat show it. */
    BRIEF_RESYNC,
    /** The members turn the node away because of a recovery, which passes with time. */
    JOIN_TOO_EARLY,
    /** The members turn the node away because of its protocol version. */
    JOIN_REFUSED
}
