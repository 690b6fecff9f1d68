package io.quiesce.automation.powerfailure;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.database.DatabaseTrouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Runs the {@link BatteryLoop} between reports, and starts the checks of approvals in advance. Probes may block for
 * seconds, so it has its own threads.
 */
@Component
final class BatteryPoll implements DisposableBean {

    private static final Logger log = LoggerFactory.getLogger(BatteryPoll.class);

    private final BatteryLoop loop;
    private final Outlooks outlooks;
    private final ApplicationAvailability application;
    private final boolean schedules;
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("battery"));
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    BatteryPoll(
            BatteryLoop loop,
            Outlooks outlooks,
            ApplicationAvailability application,
            @Value("${quiesce.schedule.enabled:true}") boolean schedules) {
        this.loop = loop;
        this.outlooks = outlooks;
        this.application = application;
        this.schedules = schedules;
    }

    @Scheduled(fixedDelay = 1000)
    void scheduleShutdowns() {
        inBackground(
                "looking for power failures",
                () -> loop.open()
                        .forEach(name ->
                                inBackground("handling the power failure of " + name, () -> loop.run(name, false))));
    }

    @Scheduled(fixedDelay = 5000)
    void scheduleOutlooks() {
        if (schedules) {
            inBackground("checking the approvals in advance", outlooks::startWhatIsDue);
        }
    }

    private void inBackground(String what, Runnable work) {
        // the runbooks are deployed by the time that the application accepts traffic
        if (application.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC && busy.add(what)) {
            threads.execute(() -> {
                try {
                    work.run();
                } catch (RuntimeException e) {
                    if (DatabaseTrouble.explain(e).isEmpty()) {
                        log.warn("{} failed and will be retried: {}", what, e.toString());
                    }
                } finally {
                    busy.remove(what);
                }
            });
        }
    }

    @Override
    public void destroy() {
        threads.shutdownNow();
    }
}
