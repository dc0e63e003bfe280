package dev.inlay.component.smtp.internal;

import static dev.inlay.binding.BindingException.invalidRequest;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.binding.BindingException;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.internal.support.ErrorMessages;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.io.UnsupportedEncodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The checked fields of a mail: those of the request, or else those of the manifest. Any may be empty. */
final class MailHeaders {

    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\u2028\\u2029]+");
    private static final Pattern ASCII = Pattern.compile("[ -~]+");

    final List<InternetAddress> from;
    final List<InternetAddress> to;
    final List<InternetAddress> cc;
    final List<InternetAddress> bcc;
    final String subject;
    final String priority;

    /** @throws BindingException if one is not valid */
    MailHeaders(ComponentMetadata manifest, Map<String, String> request) {
        Function<String, String> field = name -> {
            String value = request.getOrDefault(name, "");
            return (value.isEmpty() ? Objects.toString(manifest.find(name), "") : value).strip();
        };
        from = addresses("emailFrom", field);
        to = addresses("emailTo", field);
        cc = addresses("emailCC", field);
        bcc = addresses("emailBCC", field);
        subject = CONTROLS.matcher(field.apply("subject")).replaceAll(" ");
        priority = field.apply("priority");
        if (from.size() > 1) {
            throw invalidRequest("emailFrom has several addresses (expected: one)");
        }
        if (!priority.matches("[1-5]")) {
            throw invalidRequest("priority value must be between 1 (highest) and 5 (lowest)");
        }
    }

    private static List<InternetAddress> addresses(String name, Function<String, String> field) {
        String text = field.apply(name);
        if (CONTROLS.matcher(text).find()) {
            throw invalid(name, "it has a line break or another control character");
        }
        List<InternetAddress> addresses = new ArrayList<>();
        for (String part : text.split(";", -1)) {
            if (!part.isBlank()) {
                addresses.add(address(name, part.strip()));
            }
        }
        return addresses;
    }

    private static InternetAddress address(String name, String text) {
        try {
            InternetAddress parsed = new InternetAddress(text, true);
            if (parsed.isGroup() || !ASCII.matcher(parsed.getAddress()).matches()) {
                throw invalid(name, "only the name of an address may have characters outside of ASCII");
            }
            // The parser decodes a name such as =?utf-8?q?a=0Ab?=, so it may have a line break again.
            String person = parsed.getPersonal();
            return new InternetAddress(
                    parsed.getAddress(),
                    person == null ? null : CONTROLS.matcher(person).replaceAll(" "),
                    UTF_8.name());
        } catch (AddressException | UnsupportedEncodingException e) {
            throw invalid(name, ErrorMessages.of(e));
        }
    }

    private static BindingException invalid(String name, String reason) {
        return invalidRequest(name + " is not valid: " + reason
                + " (expected: addresses as ann@example.com or Ann <ann@example.com>, separated by semicolons)");
    }
}
