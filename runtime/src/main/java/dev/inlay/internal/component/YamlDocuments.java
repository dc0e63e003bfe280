package dev.inlay.internal.component;

import dev.inlay.component.Fault;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.file.TextFiles;
import dev.inlay.internal.yaml.YamlLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.constructor.BaseConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/** Parses each YAML document of a file separately, so that the faults of later documents are found, too. */
final class YamlDocuments {

    private YamlDocuments() {}

    /** A parsed document that is not empty. */
    record Document(ResourceSource source, Object content) {}

    /** The documents of one file. Syntax errors are added to the faults. */
    static List<Document> parse(String location, byte[] content, List<Fault> faults) {
        String text;
        try {
            text = TextFiles.decode(content);
        } catch (IOException e) {
            faults.add(new Fault(ResourceSource.of(location), "", e.getMessage() + " (expected: YAML in UTF-8)"));
            return List.of();
        }
        List<Document> documents = new ArrayList<>();
        YamlLimits limits = ManifestYaml.limitsOfFile();
        int number = 1;
        for (Chunk chunk : split(text)) {
            number += parse(chunk, limits, location, number, documents, faults);
        }
        return documents;
    }

    /** Parses one chunk and returns its number of documents: one, unless it contains the end marker "...". */
    private static int parse(
            Chunk chunk,
            YamlLimits limits,
            String location,
            int firstNumber,
            List<Document> documents,
            List<Fault> faults) {
        int count = 0;
        try {
            limits.check(chunk.text());
            BaseConstructor parsed = ManifestYaml.documents(chunk.text());
            while (parsed.checkData()) {
                Object content = parsed.getData();
                if (content != null) {
                    documents.add(new Document(new ResourceSource(location, firstNumber + count), content));
                }
                count++;
            }
            return count;
        } catch (YAMLException e) {
            faults.add(new Fault(new ResourceSource(location, firstNumber + count), "", describe(e, chunk)));
            return count + 1;
        }
    }

    /** The message and the position. Contains no text of the file, which may be secret. */
    private static String describe(YAMLException e, Chunk chunk) {
        if (!(e instanceof MarkedYAMLException marked)) {
            return "from line " + chunk.firstLine() + ": " + e.getMessage();
        }
        Mark mark = marked.getProblemMark() != null ? marked.getProblemMark() : marked.getContextMark();
        String context = marked.getContext() == null ? "" : marked.getContext() + ", ";
        String place = mark == null
                ? "from line " + chunk.firstLine()
                : "line " + (chunk.firstLine() + mark.getLine()) + ", column " + (mark.getColumn() + 1);
        return place + ": " + context + marked.getProblem() + " (expected: YAML)";
    }

    /** @param firstLine the number of its first line in the file, from 1 */
    private record Chunk(String text, int firstLine) {}

    /** Splits before each line that starts a document. Directives and comments belong to the next document. */
    private static List<Chunk> split(String text) {
        List<Chunk> chunks = new ArrayList<>();
        StringBuilder current = new StringBuilder();
        boolean hasContent = false;
        int firstLine = 1;
        int lineNumber = 0;
        for (String line : text.lines().toList()) {
            lineNumber++;
            if (startsDocument(line) && hasContent) {
                chunks.add(new Chunk(current.toString(), firstLine));
                current.setLength(0);
                firstLine = lineNumber;
            }
            hasContent |= startsDocument(line) || !isPreamble(line);
            current.append(line).append('\n');
        }
        if (hasContent) {
            chunks.add(new Chunk(current.toString(), firstLine));
        }
        return chunks;
    }

    private static boolean startsDocument(String line) {
        return line.startsWith("---") && (line.length() == 3 || line.charAt(3) == ' ' || line.charAt(3) == '\t');
    }

    private static boolean isPreamble(String line) {
        return line.isBlank() || line.startsWith("%") || line.stripLeading().startsWith("#");
    }
}
