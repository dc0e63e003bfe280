package dev.inlay.cli.doctor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Finds and reads the files that the authors of a project have written. */
final class ProjectFiles {

    /** The runtime's limit for a manifest. */
    private static final long MAX_SIZE = 16 << 20;

    private static final Set<String> GENERATED =
            Set.of("node_modules", "target", "obj", "vendor", "venv", "site-packages", "__pycache__");

    private ProjectFiles() {}

    /**
     * The files below a folder, by name. Links to folders are not followed.
     *
     * @param unreadable receives what cannot be listed
     */
    static List<Path> below(Path root, List<Path> unreadable) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String name = String.valueOf(folder.getFileName());
                boolean isSkipped = GENERATED.contains(name) || (name.startsWith(".") && !name.equals(".dapr"));
                return isSkipped && !folder.equals(root) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (Files.isRegularFile(file)) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                unreadable.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        Collections.sort(files);
        return files;
    }

    /** In lower case, without the dot. */
    static String extension(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    /** The ASCII of a file, to sort the file. Whoever validates the file reports a wrong encoding. */
    static String read(Path file) throws IOException {
        if (Files.size(file) > MAX_SIZE) {
            throw new IOException("it has more than " + MAX_SIZE + " bytes");
        }
        return Files.readString(file, StandardCharsets.ISO_8859_1).replaceAll("[^\\x01-\\x7f]", "");
    }
}
