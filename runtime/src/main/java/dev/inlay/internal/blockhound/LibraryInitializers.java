package dev.inlay.internal.blockhound;

import java.util.List;
import reactor.blockhound.BlockHound;
import reactor.blockhound.BlockingOperationError;
import reactor.blockhound.integration.BlockHoundIntegration;

/**
 * Lets a class of the JDK or of a library block while it is initialized, as the JDK reads its settings for the first socket of a
 * process. Whether that happens on an event loop depends on the tests that a JVM has run before. Inlay's own classes may not.
 *
 * <p>Only Inlay's tests register it: the checks of an application stay as strict as they are.
 */
public final class LibraryInitializers implements BlockHoundIntegration {

    @Override
    public void applyTo(BlockHound.Builder builder) {
        builder.blockingMethodCallback(method -> {
            BlockingOperationError error = new BlockingOperationError(method);
            if (!isInInitializerOfLibrary(List.of(error.getStackTrace()))) {
                throw error;
            }
        });
    }

    /** @param stack the innermost frame first */
    static boolean isInInitializerOfLibrary(List<StackTraceElement> stack) {
        for (StackTraceElement frame : stack) {
            String type = frame.getClassName();
            if (type.startsWith("dev.inlay.") && !type.equals(LibraryInitializers.class.getName())) {
                return false;
            } else if (frame.getMethodName().equals("<clinit>")) {
                return true;
            }
        }
        return false;
    }
}
