package dev.inlay.component.sqlite.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.util.LibraryLoaderUtil;

/** Each test has a JVM of its own, because a library is loaded once. */
@Tag("slow")
class NativeLibraryTests {

    @TempDir
    private Path folder;

    /** Opens a database and ends as after {@code kill -9}: without shutdown hooks. */
    static final class Killed {

        private Killed() {}

        public static void main(String[] arguments) throws SQLException {
            new SqliteDatabase(SqliteAddress.parse(":memory:"), Duration.ofSeconds(1), true)
                    .open()
                    .close();
            Runtime.getRuntime().halt(0);
        }
    }

    @Test
    void aKilledProcessLeavesNothingAndKeepsTheFilesOfOthers() throws Exception {
        Path temp = Files.createDirectory(folder.resolve("temp"));
        Path other = Files.createFile(temp.resolve("sqlite-3.49.1.0-other-libsqlitejdbc.so"));

        run("-Djava.io.tmpdir=" + temp);

        assertThat(temp.toFile().listFiles()).containsExactly(other.toFile());
    }

    @Test
    void theFolderOfTheDriverIsUsedInsteadOfTheTempFolder() throws Exception {
        Path own = Files.createDirectory(folder.resolve("own"));

        run("-Djava.io.tmpdir=" + folder.resolve("missing"), "-Dorg.sqlite.tmpdir=" + own);

        assertThat(own).isEmptyDirectory();
    }

    @Test
    void anInstalledLibraryNeedsNoTempFolder() throws Exception {
        String name = LibraryLoaderUtil.getNativeLibName();
        try (InputStream library =
                getClass().getResourceAsStream(LibraryLoaderUtil.getNativeLibResourcePath() + "/" + name)) {
            Files.copy(library, folder.resolve(name));
        }

        run("-Djava.io.tmpdir=" + folder.resolve("missing"), "-Dorg.sqlite.lib.path=" + folder);

        assertThat(folder.resolve(name)).exists();
    }

    private void run(String... properties) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(properties));
        command.addAll(List.of(
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Killed.class.getName()));
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
