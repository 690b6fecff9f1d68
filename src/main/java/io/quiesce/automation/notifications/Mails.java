package io.quiesce.automation.notifications;

import jakarta.mail.Address;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.internet.MimeMessage;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.mail.MailException;
import org.springframework.mail.MailSendException;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMessageHelper;
import org.springframework.stereotype.Component;

/** Sends notifications through {@code spring.mail}. Mails are plain text, so that no user or host can inject markup. */
@Component
final class Mails {

    private static final int MAX_MESSAGE = 300;

    private final ObjectProvider<JavaMailSender> server;
    private final NotificationSettings settings;

    Mails(ObjectProvider<JavaMailSender> server, NotificationSettings settings) {
        this.server = server;
        this.settings = settings;
        server.ifAvailable(sender -> {
            if (sender instanceof JavaMailSenderImpl smtp) {
                configure(smtp, Long.toString(settings.answerWithin().toMillis()));
            }
        });
    }

    /** Sets timeouts, which JavaMail lacks by default. Lets a mail go out even if one address is refused. */
    private static void configure(JavaMailSenderImpl smtp, String millis) {
        Properties properties = smtp.getJavaMailProperties();
        String prefix = "mail." + (smtp.getProtocol() == null ? "smtp" : smtp.getProtocol()) + ".";
        Stream.of("connectiontimeout", "timeout", "writetimeout")
                .forEach(limit -> properties.putIfAbsent(prefix + limit, millis));
        properties.putIfAbsent(prefix + "sendpartial", "true");
    }

    /**
     * Sends one mail to all of these addresses.
     *
     * @param id stays the same when the mail is sent again, so that a mailbox can drop the duplicate
     * @throws DeliveryFailedException if the server accepted the mail for none of the addresses
     */
    Receipt send(Notification notification, List<String> to, String id) throws DeliveryFailedException {
        JavaMailSender sender = server.getIfAvailable();
        if (sender == null || to.isEmpty()) {
            throw new DeliveryFailedException("no mail server or no address is set");
        }
        try {
            sender.send(mail(notification, to, id, sender.createMimeMessage()));
            return new Receipt(to, List.of(), List.of());
        } catch (MailSendException e) {
            return partialReceipt(e);
        } catch (MailException | MessagingException e) {
            throw new DeliveryFailedException(rootMessage(e));
        }
    }

    private MimeMessage mail(Notification notification, List<String> to, String id, MimeMessage mail)
            throws MessagingException {
        MimeMessageHelper helper = new MimeMessageHelper(mail, StandardCharsets.UTF_8.name());
        helper.setFrom(settings.from());
        helper.setTo(to.toArray(String[]::new));
        helper.setSubject(NotificationText.title(notification));
        helper.setText(text(notification));
        // suppresses out-of-office replies (RFC 3834)
        mail.setHeader("Auto-Submitted", "auto-generated");
        mail.setHeader("Message-ID", "<" + id + "@quiesce>");
        return mail;
    }

    static String text(Notification notification) {
        String link = notification.link().isEmpty()
                ? ""
                : "\n\n%s:\n%s".formatted(NotificationText.linkLabel(notification), notification.link());
        return "%s\n\n%s%s\n"
                .formatted(
                        NotificationText.withFullStop(NotificationText.sentence(notification)),
                        NotificationText.lines(notification),
                        link);
    }

    private static Receipt partialReceipt(MailSendException problem) throws DeliveryFailedException {
        for (Exception each : problem.getMessageExceptions()) {
            if (each instanceof SendFailedException partly
                    && !texts(partly.getValidSentAddresses()).isEmpty()) {
                // Jakarta Mail counts an address as invalid after a 5xx reply, and as valid but unsent after a 4xx
                return new Receipt(
                        texts(partly.getValidSentAddresses()),
                        texts(partly.getInvalidAddresses()),
                        texts(partly.getValidUnsentAddresses()));
            }
        }
        throw new DeliveryFailedException(rootMessage(problem));
    }

    private static List<String> texts(Address @Nullable [] addresses) {
        return Stream.ofNullable(addresses)
                .flatMap(Arrays::stream)
                .map(Address::toString)
                .toList();
    }

    /** Returns the message of the root cause, which holds the server's own reply. */
    private static String rootMessage(Exception problem) {
        Throwable last = problem instanceof MailSendException sending && sending.getMessageExceptions().length > 0
                ? sending.getMessageExceptions()[0]
                : problem;
        for (int depth = 0; last.getCause() != null && depth < 20; depth++) {
            last = last.getCause();
        }
        String message = NotificationText.oneLine(
                last.getMessage() == null ? last.getClass().getSimpleName() : last.getMessage());
        return message.codePoints()
                .limit(MAX_MESSAGE)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
