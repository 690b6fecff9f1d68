package io.quiesce.automation.notifications;

import io.quiesce.core.basics.Notifier;
import io.quiesce.run.execution.Downtime;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Tells the administrators what a restored database may have brought back. */
@Component
record RestoreWarning(Notifier notifier) {

    private static final String DETAIL =
            "%s Runs that were aborted, tokens that were revoked and approvals in advance that were withdrawn in that time may have come back. Check them, and end them again. Unfinished runs send no new change until a person answers.";

    private static final Logger log = LoggerFactory.getLogger(RestoreWarning.class);

    @EventListener
    void tell(Downtime downtime) {
        if (downtime.isRestore()) {
            String detail = DETAIL.formatted(downtime.sentence());
            log.warn("{}", detail);
            notifier.notifyOnce(
                    "restore-" + downtime.until().toEpochMilli(),
                    List.of("administrator"),
                    "The database was restored",
                    detail,
                    "audit");
        }
    }
}
