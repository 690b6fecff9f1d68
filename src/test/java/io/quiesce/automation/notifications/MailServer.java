package io.quiesce.automation.notifications;

import com.icegreen.greenmail.Managers;
import com.icegreen.greenmail.store.FolderException;
import com.icegreen.greenmail.store.StoredMessage;
import com.icegreen.greenmail.user.GreenMailUser;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import io.quiesce.support.FreePort;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** A mail server of this process that can go away and come back at the same port. */
final class MailServer {

    private final int port = FreePort.find();

    /** One set of mailboxes for each start of the server. */
    private final List<Managers> mailboxes = new ArrayList<>();

    private GreenMail server = started();

    int port() {
        return port;
    }

    synchronized void goAway() {
        server.stop();
    }

    synchronized void comeBack() {
        server = started();
    }

    /** A mail as it arrived. */
    record Mail(String to, String subject, String text) {}

    /** Returns the mails to this address, oldest first. */
    synchronized List<Mail> to(String address) {
        List<Mail> mails = new ArrayList<>();
        try {
            for (Managers each : mailboxes) {
                GreenMailUser owner = each.getUserManager().getUserByEmail(address);
                if (owner != null) {
                    // copy the list, because a mail may arrive while the others are read
                    List<StoredMessage> inbox = List.copyOf(
                            each.getImapHostManager().getInbox(owner).getMessages());
                    for (StoredMessage message : inbox) {
                        mails.add(mail(message.getMimeMessage()));
                    }
                }
            }
        } catch (FolderException | MessagingException e) {
            throw new IllegalStateException(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return mails;
    }

    private static Mail mail(MimeMessage message) throws MessagingException, IOException {
        return new Mail(
                GreenMailUtil.getAddressList(message.getAllRecipients()),
                message.getSubject(),
                message.getContent().toString());
    }

    private GreenMail started() {
        GreenMail started = new GreenMail(new ServerSetup(port, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
        started.start();
        mailboxes.add(started.getManagers());
        return started;
    }
}
