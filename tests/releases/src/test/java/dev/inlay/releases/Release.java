package dev.inlay.releases;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A commit that users got. Its libraries are built once, and kept in the user's cache folder for all clones. */
final class Release {

    static final Path MODULE = SourceTree.ROOT.resolve("tests/releases");

    private static final Path CACHE = Path.of(
            Objects.requireNonNullElse(System.getenv("XDG_CACHE_HOME"), System.getProperty("user.home") + "/.cache"),
            "inlay/releases");

    static final Release NEWEST = read();

    private final String commit;
    private @Nullable SourceTree sources;
    private @Nullable Repository repository;

    private Release(String commit) {
        this.commit = commit;
    }

    private static Release read() {
        try {
            return new Release(
                    Files.readAllLines(MODULE.resolve("releases.txt")).getLast());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The files of the commit, with the jars of its libraries. */
    SourceTree sources() throws IOException {
        if (sources == null) {
            Path folder = Files.createDirectories(CACHE).resolve(commit);
            Path root = folder.resolve("sources");
            Path marker = folder.resolve("built");
            // The tests of another clone may be building it.
            try (FileChannel lock = FileChannel.open(CACHE.resolve("lock"), CREATE, WRITE)) {
                lock.lock();
                if (!Files.exists(marker)) {
                    export(Folders.recreate(folder), root);
                    build(new SourceTree(root));
                    Files.createFile(marker);
                }
            }
            sources = new SourceTree(root);
        }
        return sources;
    }

    /** The libraries as the users of this release got them. */
    Repository repository() throws IOException {
        if (repository == null) {
            repository = Repository.of(sources(), MODULE.resolve("target/release"));
        }
        return repository;
    }

    private void export(Path folder, Path root) throws IOException {
        Path archive = folder.resolve("sources.zip");
        Commands.Result git =
                Commands.run(SourceTree.ROOT, List.of("git", "archive", "--output", archive.toString(), commit));
        if (git.exitCode() != 0) {
            throw new IllegalStateException("The release " + commit + " is not in the history of " + SourceTree.ROOT
                    + ". Run 'git fetch --unshallow' in a shallow clone; a copy without history must be replaced by a"
                    + " full clone. git: " + git.output().strip());
        }
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            Folders.copy(zip.getPath("/"), root);
        }
    }

    /**
     * Only the libraries, because the programs of a release need not package with a later JDK. Never {@code install}: the working tree has
     * the same version.
     */
    private static void build(SourceTree tree) throws IOException {
        String libraries = tree.libraries().stream().map(id -> ":" + id).collect(Collectors.joining(","));
        Commands.maven(
                tree.parent().folder(), "package", "-pl", libraries, "-am", "-Dmaven.test.skip", "-Dmaven.source.skip");
    }
}
