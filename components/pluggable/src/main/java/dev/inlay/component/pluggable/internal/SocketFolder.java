package dev.inlay.component.pluggable.internal;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The folder in which pluggable components create their sockets. The name of a socket without its extension is the second
 * part of the component's type: {@code acme.sock} belongs to {@code state.acme}.
 *
 * @param path the folder, which need not exist
 */
record SocketFolder(Path path) {

    /** The environment variable that names the folder, for Dapr and its components alike. */
    static final String VARIABLE = "DAPR_COMPONENTS_SOCKETS_FOLDER";

    private static final String DEFAULT = "/tmp/dapr-components-sockets";
    private static final String EXTENSION = ".sock";

    static SocketFolder ofEnvironment() {
        String path = System.getenv(VARIABLE);
        return new SocketFolder(Path.of(path == null || path.isBlank() ? DEFAULT : path));
    }

    boolean exists() {
        return Files.isDirectory(path);
    }

    /** The socket of this name, in any case and with any extension; where it is expected if there is none. */
    Path socket(String name) {
        Path expected = path.resolve(name + EXTENSION);
        if (Files.exists(expected)) {
            return expected;
        }
        try (DirectoryStream<Path> sockets = Files.newDirectoryStream(path)) {
            for (Path socket : sockets) {
                if (withoutExtension(socket.getFileName().toString()).equalsIgnoreCase(name)) {
                    return socket;
                }
            }
        } catch (IOException e) {
            return expected;
        }
        return expected;
    }

    private static String withoutExtension(String file) {
        int dot = file.lastIndexOf('.');
        return dot < 0 ? file : file.substring(0, dot);
    }
}
