package io.quiesce;

import io.quiesce.app.start.Start;
import org.springframework.boot.actuate.autoconfigure.endpoint.jackson.JacksonEndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;

/** Starts the server, or runs a command of the command line. */
// Flyway brings in Jackson 3, which would change the stored and documented JSON formats, so its auto-configuration is
// excluded.
// CamundaRest replaces Camunda's REST auto-configuration.
@SpringBootApplication(
        exclude = {JacksonAutoConfiguration.class, JacksonEndpointAutoConfiguration.class},
        excludeName = "org.camunda.bpm.spring.boot.starter.rest.CamundaBpmRestJerseyAutoConfiguration")
public class Quiesce {

    public static void main(String[] args) {
        Start.run(Quiesce.class, args);
    }
}
