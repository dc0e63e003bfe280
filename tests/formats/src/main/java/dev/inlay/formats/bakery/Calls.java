package dev.inlay.formats.bakery;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** What the application has done since its start. In the writer, a call with the text {@code slow…} never returned, and {@code bug…} failed once. */
class Calls {

    private final Map<String, List<String>> calls = new ConcurrentHashMap<>();

    void add(String subject, String text) {
        of(subject).add(text);
    }

    List<String> of(String subject) {
        return calls.computeIfAbsent(subject, absent -> new CopyOnWriteArrayList<>());
    }
}
