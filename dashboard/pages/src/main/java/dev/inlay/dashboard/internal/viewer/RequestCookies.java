package dev.inlay.dashboard.internal.viewer;

import dev.inlay.message.MessageHeaders;
import java.util.stream.Stream;

/** Reads the cookies of a request. */
public final class RequestCookies {

    private RequestCookies() {}

    /** A browser sends several cookies with one name if their paths differ, and with HTTP/2 each in a header of its own. */
    public static Stream<String> valuesOf(String name, MessageHeaders headers) {
        return headers.all("Cookie").stream()
                .flatMap(header -> Stream.of(header.split("; *")))
                .filter(cookie -> cookie.startsWith(name + "="))
                .map(cookie -> cookie.substring(name.length() + 1));
    }
}
