package dev.inlay.internal.bytecode;

import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.MethodTypeEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The creation of a lambda or a method reference.
 *
 * @param type its functional interface
 * @param descriptor that of the interface's method, with the type arguments filled in
 * @param body the method that it calls
 */
public record Lambda(ClassDesc type, String descriptor, MethodRef body) {

    /** Null for the other uses of the instruction, such as a concatenation. The arguments are those of {@code LambdaMetafactory}. */
    static @Nullable Lambda of(InvokeDynamicInstruction instruction) {
        List<LoadableConstantEntry> arguments =
                instruction.invokedynamic().bootstrap().arguments();
        return arguments.size() > 2
                        && arguments.get(1) instanceof MethodHandleEntry body
                        && arguments.get(2) instanceof MethodTypeEntry method
                ? new Lambda(
                        instruction.typeSymbol().returnType(),
                        method.descriptor().stringValue(),
                        MethodRef.of(body.reference()))
                : null;
    }
}
