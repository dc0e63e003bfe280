package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.bytecode.Lambda;
import dev.inlay.internal.bytecode.MethodCode;
import dev.inlay.internal.bytecode.MethodCode.Op;
import dev.inlay.internal.bytecode.MethodCode.TryRange;
import dev.inlay.internal.bytecode.MethodRef;
import java.lang.classfile.Opcode;
import java.util.stream.Stream;

/** The calls and the {@code catch} blocks in the bytecode of a method. Classes have their internal names. */
record MethodOutline(MethodCode code) {

    /** One type of a {@code catch}, for one of the ranges that its {@code try} is compiled to. */
    record Catch(TryRange range, String type) {}

    /** Stands for a {@code throw} among the calls. */
    static final MethodRef THROW = new MethodRef("", "throw", "");

    /** The creation of a lambda or a method reference counts as a call. */
    Stream<MethodRef> calls() {
        return code.ops().stream().flatMap(MethodOutline::callOf);
    }

    Stream<MethodRef> callsIn(Catch block) {
        return code.ops().stream().filter(block.range()::covers).flatMap(MethodOutline::callOf);
    }

    Stream<String> created() {
        return calls().filter(MethodRef::isConstructor).map(MethodRef::owner);
    }

    Stream<Catch> catches() {
        return code.tryRanges().stream()
                .flatMap(range -> Stream.ofNullable(range.type()).map(type -> new Catch(range, type)));
    }

    int lineOf(Catch block) {
        return code.at(block.range().handler()).lineOrZero();
    }

    private static Stream<MethodRef> callOf(Op op) {
        Lambda lambda = op.lambda();
        if (lambda != null) {
            return Stream.of(lambda.body());
        }
        return op.opcode() == Opcode.ATHROW ? Stream.of(THROW) : Stream.ofNullable(op.callee());
    }
}
