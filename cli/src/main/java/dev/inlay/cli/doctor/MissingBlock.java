package dev.inlay.cli.doctor;

import dev.inlay.internal.file.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The building blocks of Dapr that Inlay lacks, and the names by which their use shows in source and build files. */
enum MissingBlock {
    CONVERSATION(
            "the conversation API",
            "Keep Dapr's daprd for this application, or call the model with its own client",
            "io.dapr.client.domain.Conversation",
            "Dapr.AI",
            "ConverseAlpha",
            "converse_alpha",
            "/v1.0-alpha1/conversation/",
            "/v1.0-alpha2/conversation/");

    private static final Set<String> SOURCES = Set.of(
            "java", "kt", "kts", "scala", "gradle", "cs", "fs", "csproj", "fsproj", "py", "toml", "js", "mjs", "cjs",
            "ts", "go", "rs", "php", "rb");
    private static final Set<String> BUILD_FILES = Set.of("pom.xml", "requirements.txt");

    /** Larger files are generated. */
    private static final long MAX_SOURCE_SIZE = 1 << 20;

    private final String title;
    private final String cure;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<String> names;

    MissingBlock(String title, String cure, String... names) {
        this.title = title;
        this.cure = cure;
        this.names = List.of(names);
    }

    static List<MissingBlock> usedIn(Path file) throws IOException {
        boolean isSource = SOURCES.contains(ProjectFiles.extension(file))
                || BUILD_FILES.contains(String.valueOf(file.getFileName()));
        if (!isSource || Files.size(file) > MAX_SOURCE_SIZE) {
            return List.of();
        }
        String text = TextFiles.decodeLeniently(Files.readAllBytes(file));
        return Stream.of(values())
                .filter(block -> block.names.stream().anyMatch(text::contains))
                .toList();
    }

    String title() {
        return title;
    }

    String cure() {
        return cure;
    }
}
