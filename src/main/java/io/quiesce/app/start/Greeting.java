package io.quiesce.app.start;

import java.util.Objects;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Prints the URLs to open, once the application is ready. */
@Component
final class Greeting {

    private final ServletWebServerApplicationContext web;
    private final String path;
    private final boolean lab;
    private final ListenAddress address;

    Greeting(
            ServletWebServerApplicationContext web,
            @Value("${server.servlet.context-path:}") String path,
            LabSettings settings,
            ListenAddress address) {
        this.web = web;
        this.path = path;
        this.lab = settings.lab();
        this.address = address;
    }

    @EventListener(ApplicationReadyEvent.class)
    void greet() {
        String at = "http://%s:%d%s"
                .formatted(
                        address.host(),
                        Objects.requireNonNull(web.getWebServer()).getPort(),
                        path);
        String block = lab ? """

                  Quiesce is ready. This is a lab: its hosts are simulated, and no real host is contacted.
                  %2$s
                    Clusters  %1$s/
                    Tasklist  %1$s/camunda/app/tasklist/
                    Manual    %1$s/manual/
                    Lab       %1$s/lab
                    Logins    operator, approver, auditor, editor, admin, powersupply; the password is lab

                  """ : """

                  Quiesce is ready. %2$s
                    Clusters  %1$s/
                    Tasklist  %1$s/camunda/app/tasklist/
                    Manual    %1$s/manual/

                  """;
        System.out.print(block.formatted(at, address.sentence()));
    }
}
