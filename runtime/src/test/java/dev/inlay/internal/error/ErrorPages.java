package dev.inlay.internal.error;

import dev.inlay.error.ErrorCode;
import dev.inlay.error.ErrorCode.Category;
import dev.inlay.internal.boot.GeneratedPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes the pages in {@code docs/errors} from the rows of the catalogue and their Javadoc. */
final class ErrorPages {

    private static final Path SOURCES = Path.of("..", "api", "src", "main", "java", "dev", "inlay", "error");
    private static final Pattern DOCUMENTED_ROW =
            Pattern.compile("/\\*\\*((?:(?!\\*/).)*+)\\*/\\s+([A-Z][A-Z_]*)\\(", Pattern.DOTALL);

    private final Map<String, Map<String, String>> javadocs = new TreeMap<>();

    /** All pages by their file names. */
    Map<String, String> pages() {
        Map<String, String> pages = new LinkedHashMap<>();
        pages.put("README.md", index());
        ErrorCatalogue.all()
                .collect(Collectors.groupingBy(ErrorCode::code, TreeMap::new, Collectors.toList()))
                .forEach((code, rows) -> pages.put(code + ".md", page(code, rows)));
        return pages;
    }

    private static String index() {
        StringBuilder page = new StringBuilder(String.format("""
                <!-- Made from the enums of dev.inlay.internal.error.ErrorCatalogue and their Javadoc. To write these pages:
                     %s -->
                # Errors

                Search this page for the code of an error or for a part of its text. Codes and texts are Dapr's where Dapr has
                them.

                By HTTP they are `errorCode` and `message` of the JSON. By gRPC the text is the message of the status. In Java
                the code is `InlayException.code()` and the text is `wireMessage()`, while `getMessage()` describes the same
                failure in a plain sentence. Some errors also have a `reason` in their details.
                """, GeneratedPage.command(ErrorPagesTests.class)));
        Map<Category, List<ErrorCode>> blocks = ErrorCatalogue.all()
                .collect(Collectors.groupingBy(ErrorCode::category, TreeMap::new, Collectors.toList()));
        blocks.forEach((block, rows) -> {
            page.append("\n## ").append(title(block)).append("\n\n| text | code |\n|---|---|\n");
            rows.forEach(row -> page.append(
                    String.format("| %s | [%s](%s.md) |\n", shown(row).replace("|", "\\|"), row.code(), row.code())));
        });
        return page.toString();
    }

    private static String title(Category block) {
        String words = block.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }

    private String page(String code, List<ErrorCode> rows) {
        return "<!-- Made from code: see README.md. -->\n# " + code + "\n"
                + rows.stream().map(this::section).collect(Collectors.joining());
    }

    private String section(ErrorCode row) {
        ErrorCode.Reason reason = row.reason();
        String[] explanation = javadoc(row).split("\n\n", 2);
        return "\n## " + shown(row) + "\n\nHTTP " + row.httpStatus() + ", gRPC `" + row.grpcStatus() + "`"
                + (reason == null ? "" : ", reason `" + reason.text() + "`")
                + "\n\n" + explanation[0] + "\n\n**What to do.** " + explanation[1] + "\n";
    }

    /** The text of an error as a reader looks for it. */
    private static String shown(ErrorCode row) {
        String template = row.row().template();
        return template.equals("%s") ? "(various texts)" : template.replaceAll("%[sd]", "…");
    }

    /** What the Javadoc of a row says, as Markdown. */
    private String javadoc(ErrorCode row) {
        String type = row.getClass().getSimpleName();
        String text = javadocs.computeIfAbsent(type, ErrorPages::read).get(((Enum<?>) row).name());
        if (text == null || !text.contains("\n\n")) {
            throw new AssertionError(
                    type + "." + row + " needs a Javadoc of two paragraphs or more: what has happened, "
                            + "and what the user can do. Its page in docs/errors is made from it.");
        }
        return text;
    }

    /** The Javadoc of all rows of an enum. */
    private static Map<String, String> read(String type) {
        try {
            return DOCUMENTED_ROW
                    .matcher(Files.readString(SOURCES.resolve(type + ".java")))
                    .results()
                    .collect(Collectors.toMap(row -> row.group(2), row -> markdown(row.group(1))));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String markdown(String javadoc) {
        String text = javadoc.replaceAll("(?m)^ *\\* ?", "").strip();
        return Pattern.compile("\n\n+")
                .splitAsStream(text)
                .map(ErrorPages::paragraph)
                .collect(Collectors.joining("\n\n"));
    }

    private static String paragraph(String javadoc) {
        Matcher command = Pattern.compile("<pre>\\{@code (.*)}</pre>").matcher(javadoc);
        return command.matches()
                ? "    " + command.group(1)
                : javadoc.replaceFirst("^<p>", "")
                        .replace('\n', ' ')
                        .replaceAll("\\{@code docs/([^}]*)}", "[docs/$1](../$1)")
                        .replaceAll("\\{@code ([^}]*)}", "`$1`");
    }
}
