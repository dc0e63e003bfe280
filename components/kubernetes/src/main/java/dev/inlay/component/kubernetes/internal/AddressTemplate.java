package dev.inlay.component.kubernetes.internal;

import dev.inlay.component.InvalidComponentException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of an application as a template with {@code {{.ID}}}, {@code {{.Namespace}}} and {@code {{.Port}}}. Other
 * features of Go's templates are not supported.
 */
final class AddressTemplate {

    private static final Pattern FIELD = Pattern.compile("\\{\\{-?\\s*(.*?)\\s*-?}}");
    private static final Pattern PORT = Pattern.compile("(.+):(\\d{1,5})");

    private final String text;

    /** A host and a port. A host name with a final dot is absolute: the search list is not used. */
    record Target(String host, int port) {}

    private AddressTemplate(String text) {
        this.text = text;
    }

    /** The DNS name of the service that Dapr's operator creates for each application. */
    static AddressTemplate ofServices(String clusterDomain) {
        // The final dot avoids the queries of the search list, by default five for each name.
        return new AddressTemplate("{{.ID}}-dapr.{{.Namespace}}.svc." + clusterDomain + ".:{{.Port}}");
    }

    /**
     * @throws InvalidComponentException if the template contains anything else
     */
    static AddressTemplate of(String text) {
        List<String> unknown = new ArrayList<>();
        Matcher field = FIELD.matcher(text);
        while (field.find()) {
            if (!List.of(".ID", ".Namespace", ".Port").contains(field.group(1))) {
                unknown.add(field.group());
            }
        }
        if (!unknown.isEmpty() || FIELD.matcher(text).replaceAll("").contains("{{")) {
            throw new InvalidComponentException("metadata field 'template' has '" + text
                    + "' (expected: text with {{.ID}}, {{.Namespace}} and {{.Port}}, as"
                    + " {{.ID}}-dapr.{{.Namespace}}.svc.cluster.local:{{.Port}})");
        }
        return new AddressTemplate(text);
    }

    Target target(String appId, String namespace, int port) {
        String address = FIELD.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group(1)) {
                            case ".ID" -> appId;
                            case ".Namespace" -> namespace;
                            default -> String.valueOf(port);
                        }));
        Matcher parts = PORT.matcher(address);
        return parts.matches()
                ? new Target(parts.group(1), Integer.parseInt(parts.group(2)))
                : new Target(address, port);
    }

    @Override
    public String toString() {
        return text;
    }
}
