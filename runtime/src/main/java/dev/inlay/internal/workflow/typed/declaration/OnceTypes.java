package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.codec.TypeRef;
import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.PassedTypes;
import dev.inlay.workflow.WorkflowContext;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Finds the classes of the application that a workflow class passes to {@code WorkflowContext.once} as literals. Reads class files. */
final class OnceTypes {

    private static final String CONTEXT = ClassFiles.internalName(WorkflowContext.class);

    private OnceTypes() {}

    static Set<Class<?>> of(Class<?> workflow) {
        try {
            Set<Class<?>> found = new LinkedHashSet<>();
            for (Type type : PassedTypes.of(
                    workflow,
                    callee -> callee.name().equals("once") && callee.owner().equals(CONTEXT),
                    TypeRef.class)) {
                if (type instanceof Class<?> literal) {
                    found.add(literal);
                }
            }
            return found;
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
            LoggerFactory.getLogger(OnceTypes.class)
                    .warn(
                            "The class file of {} cannot be read, so a renamed field in a value of WorkflowContext.once goes unnoticed: {}",
                            workflow.getName(),
                            e.toString());
            return Set.of();
        }
    }
}
