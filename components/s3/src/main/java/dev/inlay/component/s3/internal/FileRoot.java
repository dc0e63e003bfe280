package dev.inlay.component.s3.internal;

import static dev.inlay.binding.BindingException.invalidRequest;

import dev.inlay.internal.file.ConfinedFolder;
import java.io.IOException;
import java.nio.file.Path;

/** The local files that requests may name: those in {@code fileRoot}, or none. All methods block. */
final class FileRoot {

    private final String root;

    /** @param root empty for none */
    FileRoot(String root) {
        this.root = root;
    }

    Path resolve(String name) throws IOException {
        return resolve(folder(), name);
    }

    Path write(String name, byte[] content) throws IOException {
        ConfinedFolder folder = folder();
        Path file = resolve(folder, name);
        folder.write(file, content);
        return file;
    }

    private ConfinedFolder folder() throws IOException {
        if (root.isEmpty()) {
            throw invalidRequest("filePath is not allowed, because callers could name any file of this machine"
                    + " (cure: set fileRoot in the manifest to the folder of these files)");
        }
        return new ConfinedFolder(Path.of(root));
    }

    private static Path resolve(ConfinedFolder folder, String name) throws IOException {
        Path file = folder.resolve(name);
        if (file == null) {
            throw invalidRequest("filePath is not valid (expected: a path that does not leave fileRoot, neither by .."
                    + " nor by a symbolic link)");
        }
        return file;
    }
}
