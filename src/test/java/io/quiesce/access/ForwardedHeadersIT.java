package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.Story;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.valves.RemoteIpValve;
import org.apache.catalina.valves.ValveBase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;

/** Passes requests through the valve of the running server, since a test may connect only from loopback. */
@Tag(Part.STORIES)
class ForwardedHeadersIT extends Story<ScriptedHosts> {

    private static final String CLAIMED = "203.0.113.9";

    ForwardedHeadersIT() {
        super(ScriptedHosts::new);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, true",
        "0:0:0:0:0:0:0:1, true",
        "10.77.0.2, false",
        "192.168.1.5, false",
        "fd00:0:0:0:0:0:0:2, false"
    })
    void onlyLoopbackMayNameTheClient(String peer, boolean isBelieved, ApplicationContext beans)
            throws IOException, ServletException {
        Tomcat tomcat = ((TomcatWebServer) ((WebServerApplicationContext) beans).getWebServer()).getTomcat();
        RemoteIpValve valve = new RemoteIpValve();
        valve.setInternalProxies(Stream.of(tomcat.getEngine().getPipeline().getValves())
                .filter(RemoteIpValve.class::isInstance)
                .map(running -> ((RemoteIpValve) running).getInternalProxies())
                .findFirst()
                .orElseThrow());
        List<String> seen = new ArrayList<>();
        valve.setNext(new ValveBase() {
            @Override
            public void invoke(Request request, Response response) {
                seen.add(request.getRemoteAddr());
            }
        });
        Request request = new Request(tomcat.getConnector(), new org.apache.coyote.Request());
        request.setRemoteAddr(peer);
        request.setRemoteHost(peer);
        request.getCoyoteRequest().getMimeHeaders().addValue("X-Forwarded-For").setString(CLAIMED);

        valve.invoke(request, null);

        assertThat(seen).containsExactly(isBelieved ? CLAIMED : peer);
    }
}
