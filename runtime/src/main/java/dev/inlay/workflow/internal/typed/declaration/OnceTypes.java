package dev.inlay.workflow.internal.typed.declaration;

import dev.inlay.codec.internal.Supertypes;
import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.MethodCode;
import dev.inlay.internal.bytecode.MethodCode.Op;
import dev.inlay.internal.bytecode.MethodRef;
import dev.inlay.workflow.WorkflowContext;
import java.io.IOException;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Finds the classes of the application that a workflow class passes to {@code WorkflowContext.once} as literals. Reads class files. */
final class OnceTypes {

    private static final String CONTEXT = ClassFiles.internalName(WorkflowContext.class);

    private OnceTypes() {}

    static Set<Class<?>> of(Class<?> workflow) {
        Set<Class<?>> found = new LinkedHashSet<>();
        for (Class<?> each = workflow; each != null && !Supertypes.isOfJdk(each); each = each.getSuperclass()) {
            try {
                for (MethodCode method : ClassFiles.methodsOf(each)) {
                    for (String name : literalsIn(method)) {
                        found.add(Class.forName(name, false, each.getClassLoader()));
                    }
                }
            } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
                LoggerFactory.getLogger("dapr.runtime.wfengine")
                        .warn(
                                "The class file of {} cannot be read, so a renamed field in a value of WorkflowContext.once goes unnoticed: {}",
                                each.getName(),
                                e.toString());
            }
        }
        return found;
    }

    /** The last literal before a call is its first argument, since the second one is a lambda. */
    private static List<String> literalsIn(MethodCode method) {
        List<String> names = new ArrayList<>();
        String last = null;
        for (Op op : method.ops()) {
            MethodRef callee = op.callee();
            if (op.instruction() instanceof ConstantInstruction.LoadConstantInstruction constant
                    && constant.constantEntry() instanceof ClassEntry literal) {
                last = literal.asInternalName().replace('/', '.');
            } else if (last != null
                    && callee != null
                    && callee.name().equals("once")
                    && callee.owner().equals(CONTEXT)
                    && !Supertypes.isOfJdk(last.replaceFirst("^\\[+L", ""))) {
                names.add(last);
            }
        }
        return names;
    }
}
