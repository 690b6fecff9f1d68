package io.quiesce.steps.support;

import io.quiesce.run.step.FailureReason;

/** Why a step of any stack fails. If nodes fail for different reasons, a failure has that of the first node. */
public enum StepFailureReason implements FailureReason {
    /** The repeated pre-flight checks found changes since the approval. */
    PLAN_OUTDATED,
    /** The step needs a decision that nobody has made, or that nobody has confirmed. */
    NOT_CONFIRMED,
    /** A node has rebooted since the plan was made. */
    UNEXPECTED_REBOOT,
    /** Quiesce was away for long, or its database was restored, and nobody has answered since. */
    DOWNTIME,

    /** The power failure for which the shutdown was approved in advance is over. */
    POWER_IS_BACK,

    /** The step's inputs select no node. */
    NO_NODE_SELECTED,
    /** An input is invalid, or a placeholder cannot be filled in. */
    INVALID_INPUT,
    /** A node could not be asked, or its answer says nothing about its state. */
    NO_ANSWER,
    /** A command did not reach its node. */
    NOT_SENT,
    /** The connection broke, or the command ended without an exit code. */
    CONNECTION_LOST,
    /** A command did not end in time, or the awaited state was not reached in time. */
    TIMED_OUT,
    /** Two people have had a patch killed. */
    PATCH_KILLED,
    /** A command ended with an exit code that does not count as success. */
    UNEXPECTED_EXIT_CODE,
    /** A command succeeded, but an application is not in the expected state. */
    NO_EFFECT,
    /** The nodes that would remain cannot do without those that a step is about to take out of service. */
    CANNOT_SPARE,
    /** A check after the approval did not pass before its timeout. */
    CHECK_FAILED,
    /** The check before a command failed, or no node could run it. */
    CHECK_BEFORE_FAILED,
    /** The check after a command did not succeed in time. */
    CHECK_AFTER_FAILED,
    /** A command's output does not have the expected form, or is too long to keep. */
    UNREADABLE_ANSWER,
    /** The nodes gave different answers. */
    ANSWERS_DIFFER,
    /** A command reported that nothing is left, but printed an error. */
    ERROR_OUTPUT,
    /** A package manager or an earlier command still works on a node, or an inhibitor blocks its shutdown. */
    NODE_BUSY,
    /** A node could not be asked to shut down, or must not be asked. */
    SHUTDOWN_NOT_REQUESTED,
    /** A node could not be asked to reboot, refused, or must not be asked. */
    REBOOT_NOT_REQUESTED,
    /** Another machine than the approved one answers at the address of a node. */
    OTHER_MACHINE,
    /** A node answers after its reboot, but its init system has not finished in time. */
    BOOT_NOT_FINISHED,
    /** A node has another host name after its reboot. */
    RENAMED,
    /** Systemd units have failed after a reboot that had not failed when the plan was made. */
    UNITS_FAILED,
    /** A node has rebooted, and does not say that it needs no further reboot. */
    STILL_NEEDS_REBOOT,
    /** After a patch, the packages of the stack are not those that the plan saw. */
    STACK_PACKAGES_CHANGED,
    /** A patch has failed, and no later patch has repaired that. */
    PATCH_NOT_REPAIRED,
    /** An application was not started, because that might be its second copy. */
    MAY_RUN_ELSEWHERE,
    /** A power failure is reported, so no node is taken out of service. */
    ON_BATTERY,
    /** The check after a drain says that waiting cannot help. */
    DRAIN_FAILED,
    /** A node did not go down in time. */
    NODE_NOT_DOWN,
    /** A BMC refused the login, so the power state is unknown. */
    BMC_LOGIN_REFUSED,
    /** Quiesce could not switch a node on. */
    NODE_NOT_SWITCHED_ON,
    /** A node did not answer in time after it was switched on or rebooted. */
    NODE_NOT_UP;

    @Override
    public String prefix() {
        return "step";
    }
}
