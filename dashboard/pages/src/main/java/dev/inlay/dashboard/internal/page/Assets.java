package dev.inlay.dashboard.internal.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Serves style sheet, script and icon. */
final class Assets {

    private static final Map<String, String> TYPES = Map.of(
            "style.css", "text/css; charset=utf-8",
            "dashboard.js", "text/javascript; charset=utf-8",
            "icon.svg", "image/svg+xml");

    private final Map<String, PageResponse> files = new LinkedHashMap<>();

    Assets() {
        TYPES.forEach((name, type) -> files.put(
                "/assets/" + name, PageResponse.of(200, type, read(name)).with("Cache-Control", "no-cache")));
    }

    private static String read(String name) {
        try (InputStream content = Assets.class.getResourceAsStream("assets/" + name)) {
            if (content == null) {
                throw new IllegalStateException("this build has no " + name);
            }
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Nullable PageResponse find(String path) {
        return files.get(path);
    }
}
