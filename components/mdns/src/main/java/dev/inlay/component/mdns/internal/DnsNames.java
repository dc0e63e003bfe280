package dev.inlay.component.mdns.internal;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Name;
import org.xbill.DNS.NameTooLongException;
import org.xbill.DNS.TextParseException;

/**
 * DNS names of applications and instances. The service has the app id as its name, an instance has its host name and
 * process id.
 */
final class DnsNames {

    static final Name LOCAL = Name.fromConstantString("local.");

    /** A query for this name returns all services (RFC 6763, 9). */
    static final Name SERVICES = Name.fromConstantString("_services._dns-sd._udp.local.");

    private static final int MAX_LABEL = 63;

    private DnsNames() {}

    /** The service of an application; null if the app id is not a valid DNS name. */
    static @Nullable Name service(String appId) {
        try {
            Name name = Name.fromString(escaped(appId.getBytes(StandardCharsets.UTF_8), true), LOCAL);
            return name.subdomain(LOCAL) && name.labels() > LOCAL.labels() ? name : null;
        } catch (TextParseException notAName) {
            return null;
        }
    }

    /** The app id of a service; null if the name does not belong to an application. */
    static @Nullable String appId(Name service) {
        boolean isOneLabel = service.subdomain(LOCAL) && service.labels() == LOCAL.labels() + 1;
        if (!isOneLabel) {
            return null;
        }
        byte[] label = service.getLabel(0);
        String appId = new String(label, 1, label.length - 1, StandardCharsets.UTF_8);
        return appId.startsWith("_") ? null : appId;
    }

    /**
     * {@code <host name>:<process id>.<service>}.
     *
     * @throws NameTooLongException if the service's name leaves no room for it
     */
    static Name instance(String hostName, long processId, Name service) throws NameTooLongException {
        return Name.concatenate(Name.fromConstantString(label(hostName, ":" + processId)), service);
    }

    /**
     * The name of the instance's address. Dapr uses {@code <host name>.local.}, which belongs to the machine itself and
     * not to one application.
     */
    static Name host(String hostName, long processId) {
        return Name.fromConstantString(label(hostName.replace('.', '-'), "-" + processId) + "." + LOCAL);
    }

    private static String label(String text, String ending) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int kept = Math.min(bytes.length, MAX_LABEL - ending.length());
        return escaped(Arrays.copyOf(bytes, kept), false) + ending;
    }

    /** Escapes characters with a special meaning in DNS names. */
    private static String escaped(byte[] bytes, boolean dotsSeparate) {
        StringBuilder text = new StringBuilder();
        for (byte b : bytes) {
            char c = (char) (b & 0xff);
            boolean isPlain = c > ' ' && c < 0x7f && c != '\\' && (c != '.' || dotsSeparate);
            if (isPlain) {
                text.append(c);
            } else {
                text.append('\\').append(String.format("%03d", (int) c));
            }
        }
        return text.toString();
    }
}
