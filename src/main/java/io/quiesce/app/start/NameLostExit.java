package io.quiesce.app.start;

import io.quiesce.run.execution.NameLost;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Exits when another engine has taken this engine's name. A supervisor sees the exit and may restart the process. */
@Component
record NameLostExit(ApplicationContext application) {

    private static final Logger log = LoggerFactory.getLogger(NameLostExit.class);

    @EventListener
    void end(NameLost lost) {
        log.error("{} Exiting.", lost.sentence());
        // use a new, non-daemon thread: the calling thread is a daemon, and the shutdown stops it
        Thread exit = new Thread(() -> System.exit(SpringApplication.exit(application, () -> 1)), "exit");
        exit.setDaemon(false);
        exit.start();
    }
}
