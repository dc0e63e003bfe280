package dev.inlay.component;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.ErrorMessages;
import org.jspecify.annotations.Nullable;

/**
 * The initialization of a component failed. Contains the component, the address of its backing service and the cause.
 */
public final class ComponentInitException extends InlayException {

    private final String displayName;
    private final transient ResourceSource source;
    private final @Nullable String address;

    /** Creates the exception. */
    public ComponentInitException(
            ComponentManifest component, @Nullable String address, String message, Throwable cause) {
        super(CommonError.INTERNAL, message, cause);
        this.displayName = component.displayName();
        this.source = component.source();
        this.address = address;
    }

    /** The component's name with type and version. */
    public String displayName() {
        return displayName;
    }

    /** The location of the component's manifest. */
    public ResourceSource source() {
        return source;
    }

    /** The address of its backing service; null if it has none, or if the component was not created. */
    public @Nullable String address() {
        return address;
    }

    /**
     * The message that Dapr logs when the start fails, as {@code process component a error: [INIT_COMPONENT_FAILURE]:
     * …}.
     */
    public String daprMessage() {
        String name = displayName.substring(0, displayName.indexOf(" ("));
        // Dapr wraps the message twice.
        return "process component " + name + " error: " + daprPrefix() + reason();
    }

    /** The message that Dapr logs when the initialization fails. */
    public String reason() {
        return daprPrefix() + ErrorMessages.of(getCause() == null ? this : getCause());
    }

    private String daprPrefix() {
        return "[INIT_COMPONENT_FAILURE]: initialization error occurred for " + displayName + ": ";
    }
}
