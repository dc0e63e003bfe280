package dev.inlay.spring.internal.job;

import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.Lambda;
import dev.inlay.internal.bytecode.MethodCode;
import dev.inlay.internal.bytecode.MethodCode.Op;
import dev.inlay.internal.bytecode.MethodRef;
import dev.inlay.job.TaskCall;
import dev.inlay.spring.internal.call.ProxyCheck;
import java.lang.classfile.Opcode;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the function of a task that calls a private or final method, which would run on the proxy itself. Only the class file shows that.
 * The class of a lambda does not identify its body, so all in its class that are for the same type are checked.
 */
final class TaskCallCheck {

    private static final String TASK_CALL = "L" + ClassFiles.internalName(TaskCall.class);

    private final String typeDescriptor;
    private final Set<String> owners = new HashSet<>();
    private final Map<String, Method> unrecorded = new HashMap<>();
    private final Map<String, List<MethodRef>> bodies = new HashMap<>();
    private final List<MethodRef> functions = new ArrayList<>();

    private TaskCallCheck(Class<?> type) {
        this.typeDescriptor = type.descriptorString();
        owners.add(ClassFiles.internalName(type));
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
            owners.add(ClassFiles.internalName(method.getDeclaringClass()));
            if (!Modifier.isStatic(method.getModifiers()) && !ProxyCheck.canOverride(type, method)) {
                unrecorded.put(MethodRef.of(method).signature(), method);
            }
        }
    }

    /** @throws IllegalArgumentException if there is such a function */
    static void check(Class<?> type, Class<?> function) {
        TaskCallCheck check = new TaskCallCheck(type);
        if (!check.unrecorded.isEmpty()) {
            String source = ClassFiles.internalName(function).replaceFirst("\\$\\$Lambda.*", "");
            check.read(function, source);
            check.functions.forEach(each -> check.checkFunction(each, source));
        }
    }

    private void read(Class<?> function, String source) {
        for (MethodCode code : ClassFiles.methodsIfReadable(source, function)) {
            List<MethodRef> calls = new ArrayList<>();
            bodies.put(code.method().signature(), calls);
            for (Op op : code.ops()) {
                MethodRef callee = op.callee();
                Lambda lambda = op.lambda();
                if (callee != null && (op.opcode() != Opcode.INVOKESTATIC || takesProxy(callee))) {
                    calls.add(callee);
                } else if (lambda != null
                        && lambda.type().descriptorString().startsWith(TASK_CALL)
                        && lambda.descriptor().startsWith("(" + typeDescriptor)) {
                    functions.add(lambda.body());
                }
            }
            if (!function.isHidden() && code.method().signature().startsWith("call(" + typeDescriptor)) {
                functions.add(code.method());
            }
        }
    }

    private void checkFunction(MethodRef function, String source) {
        List<MethodRef> calls = function.owner().equals(source) && takesProxy(function)
                ? bodies.getOrDefault(function.signature(), List.of())
                : List.of(function);
        // Beside a call that is recorded, a private method computes an argument on the real bean.
        if (calls.stream()
                .anyMatch(call -> takesProxy(call)
                        || (owners.contains(call.owner()) && !unrecorded.containsKey(call.signature())))) {
            return;
        }
        for (MethodRef call : calls) {
            Method method = owners.contains(call.owner()) ? unrecorded.get(call.signature()) : null;
            if (method != null) {
                throw new IllegalArgumentException(
                        "a task in " + source.replace('/', '.') + " calls "
                                + method.getDeclaringClass().getSimpleName() + "." + method.getName()
                                + ", which a proxy cannot record (cure: make that method public and not final, and annotate it with @Durable)");
            }
        }
    }

    private boolean takesProxy(MethodRef call) {
        return call.signature().contains(typeDescriptor);
    }
}
