package dev.inlay.architecture;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The Java and Kotlin files of all modules, for rules that also hold for code that is not on this class path. */
final class Sources {

    /** The path is relative to the repository, with slashes. */
    record Source(String path, String text) {}

    private static final Path ROOT = Path.of("..", "..");

    private Sources() {}

    static List<Source> read(Predicate<String> byPath) throws IOException {
        List<Source> sources = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String path = relative(folder);
                boolean isWanted = isInSourceFolder(path + "/") || !path.matches("(.*/)?(target|node_modules|\\..*)");
                return isWanted ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                String path = relative(file);
                if (isInSourceFolder(path) && (path.endsWith(".java") || path.endsWith(".kt")) && byPath.test(path)) {
                    sources.add(new Source(path, Files.readString(file)));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return sources;
    }

    private static boolean isInSourceFolder(String path) {
        return path.contains("/src/");
    }

    private static String relative(Path path) {
        return ROOT.relativize(path).toString().replace(File.separatorChar, '/');
    }
}
