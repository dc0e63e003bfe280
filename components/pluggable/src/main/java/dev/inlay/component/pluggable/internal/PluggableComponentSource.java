package dev.inlay.component.pluggable.internal;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentFactorySource;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;

/**
 * Finds the factories of pluggable components. While the folder of sockets exists, every type that nothing else serves is
 * taken for a pluggable component, whether its socket is there already or not: the process may start later than the
 * application.
 */
public final class PluggableComponentSource implements ComponentFactorySource {

    private final SocketFolder folder;

    /** Components in the folder that the environment names. */
    public PluggableComponentSource() {
        this(SocketFolder.ofEnvironment());
    }

    PluggableComponentSource(SocketFolder folder) {
        this.folder = folder;
    }

    @Override
    public @Nullable ComponentFactory find(String type) {
        PluggableType pluggable = PluggableType.of(type);
        return pluggable != null && folder.exists() ? new PluggableComponentFactory(pluggable, folder) : null;
    }

    /** Whether the socket of a pluggable component of this type is there. */
    public boolean hasSocket(String type) {
        PluggableType pluggable = PluggableType.of(type);
        return pluggable != null && Files.exists(folder.socket(pluggable.name()));
    }

    @Override
    public @Nullable String requirement(String type) {
        PluggableType pluggable = PluggableType.of(type);
        return pluggable == null
                ? null
                : "a pluggable component with the socket " + folder.socket(pluggable.name()) + " (the folder is set by "
                        + SocketFolder.VARIABLE + ")";
    }
}
