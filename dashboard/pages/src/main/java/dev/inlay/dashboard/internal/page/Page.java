package dev.inlay.dashboard.internal.page;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A page. Its model is what the template shows, and also the page as JSON, so both always say the same.
 *
 * @param path can end with a placeholder, as {@code /traces/{id}}
 * @param name of the template, and of the entry in the menu
 * @param isList whether it reads so much that it is updated less often
 */
record Page(String path, String name, Content content, boolean isList) {

    private static final String PLACEHOLDER = "{id}";

    Page(String path, String name, Content content) {
        this(path, name, content, false);
    }

    static Page ofList(String path, String name, Content content) {
        return new Page(path, name, content, true);
    }

    /**
     * The values of the placeholders, still encoded; null if the path of a request belongs to another page.
     */
    @Nullable Map<String, String> placeholders(String actual) {
        if (!path.endsWith(PLACEHOLDER)) {
            return actual.equals(path) ? Map.of() : null;
        }
        String folder = path.substring(0, path.length() - PLACEHOLDER.length());
        String id = actual.startsWith(folder) ? actual.substring(folder.length()) : "";
        return id.isEmpty() || id.contains("/") ? null : Map.of("id", id);
    }

    /** Creates the model of a page. */
    interface Content {

        /**
         * The model, a record. Fails with {@link NotFoundException} if what the address names does not exist.
         *
         * @param parameters the placeholders and the query of the address
         */
        Mono<?> model(PageParameters parameters);
    }

    /** What the address names does not exist. The message says what does. */
    static final class NotFoundException extends RuntimeException {

        NotFoundException(String message) {
            super(message);
        }
    }
}
