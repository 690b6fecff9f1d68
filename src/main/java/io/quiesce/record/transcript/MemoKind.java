package io.quiesce.record.transcript;

/** The kind of a memo, which is state that a run stores for later steps or runs. Each kind has its own table. */
public enum MemoKind {
    /** The findings and actions of a shutdown, for the restart. */
    SHUTDOWN("shutdown_record"),
    /** A health check's latest observations, its attempts and its possible leftovers. */
    HEALTH("health_record"),
    /** A restart's latest observations of RabbitMQ, and its attempts. */
    RABBITMQ("rabbit_record"),
    /** The resources that a run took from a node so that the node could leave its cluster, for the rejoin. */
    LEAVE("leave_record"),
    /** The values that the commands of a diagram use, on any stack. */
    DRAWN("drawn_record"),
    /** The results of a run's pre-flight checks or status checks. */
    CHECKS("check_record"),
    /** What was in service when a run made its plan, and what its final check found. */
    FINAL_CHECK("final_check_record");

    final String table;

    MemoKind(String table) {
        this.table = table;
    }
}
