package dev.inlay.smoke;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/** The sources and the compiled classes of the checkout, for a build that must not change the programs of other tests. */
final class CheckoutCopy {

    private CheckoutCopy() {}

    static Path create(Path copy) throws IOException {
        Path root = BuildArtifacts.root().toRealPath();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                if (isLeftOut(folder)) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                Files.createDirectories(copy.resolve(root.relativize(folder)));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!isLeftOut(file)) {
                    Files.copy(file, copy.resolve(root.relativize(file)), LinkOption.NOFOLLOW_LINKS);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return copy;
    }

    private static boolean isLeftOut(Path file) {
        boolean isBuilt = file.resolveSibling("").endsWith("target") && Files.exists(file.resolveSibling("../pom.xml"));
        return file.endsWith(".git") || file.endsWith("src/test") || (isBuilt && !file.endsWith("classes"));
    }
}
