package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import io.quiesce.core.basics.SecretMask;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class MaskedLogTest {

    @Test
    void masksMessagesAndStackTraces() {
        LoggerContext log = new LoggerContext();
        log.setMDCAdapter(new LogbackMDCAdapter());
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(log);
        encoder.setPattern("%m%n");
        encoder.start();
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setContext(log);
        appender.setEncoder(encoder);
        appender.setOutputStream(written);
        appender.start();
        log.getLogger("ROOT").addAppender(appender);

        MaskedLog.mask(log);
        SecretMask.KNOWN.add("zq-logged");
        log.getLogger("any").error("got {}", "zq-logged", new IllegalStateException(new Error("bad zq-logged")));

        assertThat(written.toString(StandardCharsets.UTF_8))
                .contains("got [masked]", "Caused by: java.lang.Error: bad [masked]")
                .doesNotContain("zq-logged");
    }
}
