package io.quiesce.access.http;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.stereotype.Component;

/**
 * Makes Tomcat let go of a posted form. Its parser keeps pointing into the last body, and an idle connection keeps the
 * parser. Without this, each connection of a stranger could hold a megabyte.
 */
@Component
final class FormParserReset implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

    /** Tomcat has no call that resets the parser, so it gets a tiny form when the request is over. */
    private static final byte[] TINY_FORM = "a=b".getBytes(StandardCharsets.US_ASCII);

    @Override
    public void customize(TomcatServletWebServerFactory tomcat) {
        tomcat.addEngineValves(new ValveBase(true) {
            @Override
            public void invoke(Request request, Response response) throws IOException, ServletException {
                try {
                    getNext().invoke(request, response);
                } finally {
                    if (!request.isAsync()) {
                        // otherwise the tiny form could exceed the number of parameters
                        request.getCoyoteRequest().getParameters().recycle();
                        request.getCoyoteRequest().getParameters().processParameters(TINY_FORM, 0, TINY_FORM.length);
                    }
                }
            }
        });
    }
}
