package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.message.MessageHeaders;

/** Who has caused a request, by the headers that browsers set and pages cannot change. */
enum Initiator {
    /** Not a browser. */
    PROGRAM,
    /** The user has typed the address, or opened it from another program, such as a terminal or a mail client. */
    USER,
    /** A page of the dashboard. */
    OWN_PAGE,
    /** A page of another origin, which another port of the same host is, too. */
    OTHER_PAGE,
    /** A browser that does not tell: they send Fetch Metadata only with TLS and to localhost. */
    UNKNOWN;

    static Initiator of(MessageHeaders headers) {
        // The prefetch that a page asks for looks like a typed address otherwise.
        if (headers.contains("Sec-Purpose")) {
            return OTHER_PAGE;
        }
        String site = headers.first("Sec-Fetch-Site");
        if (site != null) {
            return switch (site) {
                case "none" -> USER;
                case "same-origin" -> OWN_PAGE;
                default -> OTHER_PAGE;
            };
        }
        String origin = headers.first("Origin");
        String own = headers.first("X-Forwarded-Proto", "http") + "://" + headers.first("Host", "");
        if (origin != null) {
            return origin.equalsIgnoreCase(own) ? OWN_PAGE : OTHER_PAGE;
        }
        if (headers.first("Referer", "").startsWith(own + "/")) {
            return OWN_PAGE;
        }
        return headers.contains("Referer") || headers.first("User-Agent", "").startsWith("Mozilla/")
                ? UNKNOWN
                : PROGRAM;
    }
}
