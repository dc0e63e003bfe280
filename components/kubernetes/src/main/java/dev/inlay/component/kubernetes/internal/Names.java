package dev.inlay.component.kubernetes.internal;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import java.util.regex.Pattern;

/**
 * Checks names before they become part of a path of the API server, so that the name of a secret cannot lead to another
 * object.
 */
final class Names {

    /** Names of Kubernetes objects: subdomains of RFC 1123. */
    private static final Pattern SUBDOMAIN = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");

    private Names() {}

    static boolean isValid(String name) {
        return SUBDOMAIN.matcher(name).matches() && !name.contains("..");
    }

    static String checked(String what, String name) {
        if (!isValid(name)) {
            throw new InlayException(
                    CommonError.BAD_REQUEST,
                    what + " '" + name
                            + "' is no name of Kubernetes (expected: lower case letters, digits, '-' and '.', at"
                            + " most 253)");
        }
        return name;
    }
}
