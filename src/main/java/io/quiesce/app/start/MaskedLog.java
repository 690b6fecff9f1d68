package io.quiesce.app.start;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import io.quiesce.core.basics.SecretMask;
import java.nio.charset.StandardCharsets;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Masks the known secrets in the console and in log files, whatever their pattern. Stack traces are included. */
final class MaskedLog implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext log) {
            mask(log);
        }
    }

    static void mask(LoggerContext log) {
        log.getLoggerList()
                .forEach(logger -> logger.iteratorForAppenders().forEachRemaining(appender -> {
                    if (appender instanceof OutputStreamAppender<ILoggingEvent> stream
                            && !(stream.getEncoder() instanceof MaskingEncoder)) {
                        stream.setEncoder(new MaskingEncoder(stream.getEncoder()));
                    }
                }));
    }

    private static final class MaskingEncoder extends EncoderBase<ILoggingEvent> {

        private final Encoder<ILoggingEvent> plain;

        MaskingEncoder(Encoder<ILoggingEvent> plain) {
            this.plain = plain;
        }

        @Override
        public byte[] encode(ILoggingEvent event) {
            byte[] bytes = plain.encode(event);
            String text = new String(bytes, StandardCharsets.UTF_8);
            String masked = SecretMask.KNOWN.hide(text);
            return masked.equals(text) ? bytes : masked.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte[] headerBytes() {
            return plain.headerBytes();
        }

        @Override
        public byte[] footerBytes() {
            return plain.footerBytes();
        }
    }
}
