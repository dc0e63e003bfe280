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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A commit that users got. Its libraries are built once, and kept in the user's cache folder for all clones. */
final class Release {

    static final Path MODULE = SourceTree.ROOT.resolve("tests/releases");

    static final Path PROGRAMS = MODULE.resolve("src/test/programs");

    /** The first releases run it in every build. It changes no class, and takes most of the compiler's time. */
    private static final Pattern ERROR_PRONE = Pattern.compile("<arg>-Xplugin:ErrorProne [^<]*</arg>");

    private static final Path CACHE = Path.of(
            Objects.requireNonNullElse(System.getenv("XDG_CACHE_HOME"), System.getProperty("user.home") + "/.cache"),
            "inlay/releases");

    private static final List<Release> ALL = read();

    private final String commit;
    private @Nullable SourceTree sources;
    private @Nullable Repository repository;

    Release(String commit) {
        this.commit = commit;
    }

    /** Oldest first. With {@code -Dinlay.releases=newest} only that one, so that no other release is built. */
    static List<Release> all() {
        return "newest".equals(System.getProperty("inlay.releases")) ? List.of(newest()) : ALL;
    }

    static Release newest() {
        return ALL.get(ALL.size() - 1);
    }

    static Release named(String name) {
        return ALL.stream()
                .filter(release -> release.toString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<Release> read() {
        try {
            return Files.readAllLines(MODULE.resolve("releases.txt")).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> new Release(line.strip()))
                    .toList();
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
            repository = Repository.of(
                    sources(), MODULE.resolve("target/releases").resolve(toString()), Application.of(this, false));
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

    /** Never {@code install}: all releases have the same version, and would replace each other. */
    private static void build(SourceTree tree) throws IOException {
        Path pom = tree.parent().folder().resolve("pom.xml");
        Files.writeString(pom, ERROR_PRONE.matcher(Files.readString(pom)).replaceAll(""));
        String libraries = tree.libraries().stream().map(id -> ":" + id).collect(Collectors.joining(","));
        Commands.maven(
                tree.parent().folder(), "package", "-pl", libraries, "-am", "-Dmaven.test.skip", "-Dmaven.source.skip");
    }

    @Override
    public String toString() {
        return commit.substring(0, 8);
    }
}
