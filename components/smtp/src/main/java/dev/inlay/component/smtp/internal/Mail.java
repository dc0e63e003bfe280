package dev.inlay.component.smtp.internal;

import static dev.inlay.binding.BindingException.invalidRequest;
import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.mail.Address;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** A mail with HTML text. Its blind copies are only in the envelope. */
final class Mail extends MimeMessage {

    private final MailHeaders fields;

    /** @throws BindingException if a required field is empty */
    @SuppressWarnings("JavaUtilDate") // Jakarta Mail takes nothing else.
    Mail(Session session, MailHeaders fields, String html, Instant date) throws MessagingException {
        super(session);
        this.fields = fields;
        require("emailFrom", !fields.from.isEmpty());
        require("emailTo", !fields.to.isEmpty());
        require("subject", !fields.subject.isEmpty());
        setFrom(fields.from.get(0));
        setRecipients(Message.RecipientType.TO, fields.to.toArray(Address[]::new));
        setRecipients(Message.RecipientType.CC, fields.cc.toArray(Address[]::new));
        setSubject(fields.subject, UTF_8.name());
        setSentDate(Date.from(date));
        setHeader("X-Priority", fields.priority);
        setText(html, UTF_8.name(), "html");
        saveChanges();
    }

    private static void require(String field, boolean isPresent) {
        if (!isPresent) {
            throw invalidRequest(field + " property not supplied in configuration- or request-metadata");
        }
    }

    Address[] recipients() {
        return Stream.of(fields.to, fields.cc, fields.bcc)
                .flatMap(List::stream)
                .distinct()
                .toArray(Address[]::new);
    }

    /** The usual one has the name of this machine, which takes a DNS query. */
    @Override
    protected void updateMessageID() throws MessagingException {
        String sender = fields.from.get(0).getAddress();
        setHeader("Message-ID", "<" + UUID.randomUUID() + "@" + sender.substring(sender.lastIndexOf('@') + 1) + ">");
    }
}
