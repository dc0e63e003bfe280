package dev.inlay.internal.expression;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.projectnessie.cel.EnvOption;
import org.projectnessie.cel.ProgramOption;
import org.projectnessie.cel.checker.Decls;
import org.projectnessie.cel.common.ErrorWithLocation;
import org.projectnessie.cel.common.types.BoolT;
import org.projectnessie.cel.common.types.DoubleT;
import org.projectnessie.cel.common.types.Err;
import org.projectnessie.cel.common.types.IntT;
import org.projectnessie.cel.common.types.IteratorT;
import org.projectnessie.cel.common.types.NullT;
import org.projectnessie.cel.common.types.StringT;
import org.projectnessie.cel.common.types.Types;
import org.projectnessie.cel.common.types.UintT;
import org.projectnessie.cel.common.types.ref.Val;
import org.projectnessie.cel.common.types.traits.Adder;
import org.projectnessie.cel.common.types.traits.Divider;
import org.projectnessie.cel.common.types.traits.Lister;
import org.projectnessie.cel.common.types.traits.Mapper;
import org.projectnessie.cel.common.types.traits.Modder;
import org.projectnessie.cel.common.types.traits.Multiplier;
import org.projectnessie.cel.common.types.traits.Subtractor;
import org.projectnessie.cel.interpreter.Activation;
import org.projectnessie.cel.interpreter.Interpretable;
import org.projectnessie.cel.interpreter.Interpretable.InterpretableCall;
import org.projectnessie.cel.interpreter.functions.Overload;
import org.projectnessie.cel.parser.ExprHelper;
import org.projectnessie.cel.parser.Macro;
import org.projectnessie.cel.relocated.com.google.api.expr.v1alpha1.Expr;

/**
 * Replaces the operators whose results in the library are not those of Dapr's, cel-go. For example, the library finds {@code "1"}
 * equal to {@code 1}, and fails to compare null with true.
 */
final class CelOperators {

    /** What {@code has(a.b)} becomes, with the arguments {@code a} and {@code "b"}. */
    static final String HAS = "@has";

    static final EnvOption[] ENVIRONMENT = {
        EnvOption.macros(new Macro("has", false, false, 1, (helper, target, arguments) -> has(helper, arguments))),
        EnvOption.declarations(
                Decls.newFunction(HAS, Decls.newOverload(HAS, List.of(Decls.Dyn, Decls.String), Decls.Bool)))
    };

    static final ProgramOption[] PROGRAM = {
        ProgramOption.functions(Overload.binary(HAS, CelOperators::has)),
        ProgramOption.customDecorator(CelOperators::replace)
    };

    private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "True", "TRUE");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "False", "FALSE");

    private static final Map<String, UnaryOperator<Val>> UNARY =
            Map.of("string", CelOperators::string, "bool", CelOperators::bool);

    private static final Map<String, BinaryOperator<Val>> BINARY = Map.of(
            "_==_",
            (left, right) -> Types.boolOf(isEqual(left, right)),
            "_!=_",
            (left, right) -> Types.boolOf(!isEqual(left, right)),
            "@in",
            CelOperators::in,
            "_+_",
            arithmetic((a, b) -> a instanceof Adder number ? number.add(b) : undefined(a, "+", b)),
            "_-_",
            arithmetic((a, b) -> a instanceof Subtractor number ? number.subtract(b) : undefined(a, "-", b)),
            "_*_",
            arithmetic((a, b) -> a instanceof Multiplier number ? number.multiply(b) : undefined(a, "*", b)),
            "_/_",
            arithmetic((a, b) -> a instanceof Divider number ? number.divide(b) : undefined(a, "/", b)),
            "_%_",
            (a, b) -> integer(a) instanceof Modder number ? number.modulo(integer(b)) : undefined(a, "%", b));

    private CelOperators() {}

    private record UnaryCall(long id, Interpretable operand, UnaryOperator<Val> operator) implements Interpretable {

        @Override
        public Val eval(Activation variables) {
            Val value = operand.eval(variables);
            return Err.isError(value) ? value : operator.apply(value);
        }
    }

    private record BinaryCall(long id, Interpretable left, Interpretable right, BinaryOperator<Val> operator)
            implements Interpretable {

        @Override
        public Val eval(Activation variables) {
            Val first = left.eval(variables);
            if (Err.isError(first)) {
                return first;
            }
            Val second = right.eval(variables);
            return Err.isError(second) ? second : operator.apply(first, second);
        }
    }

    private static Interpretable replace(Interpretable node) {
        if (node instanceof InterpretableCall call) {
            Interpretable[] operands = call.args();
            UnaryOperator<Val> unary = UNARY.get(call.function());
            if (unary != null) {
                return new UnaryCall(call.id(), operands[0], unary);
            }
            BinaryOperator<Val> binary = BINARY.get(call.function());
            if (binary != null) {
                return new BinaryCall(call.id(), operands[0], operands[1], binary);
            }
        }
        return node;
    }

    private static Expr has(ExprHelper helper, List<Expr> arguments) {
        Expr field = arguments.get(0);
        if (!field.hasSelectExpr()) {
            throw new ErrorWithLocation(helper.offsetLocation(field.getId()), "invalid argument to has() macro");
        }
        Expr.Select select = field.getSelectExpr();
        return helper.globalCall(HAS, select.getOperand(), helper.literalString(select.getField()));
    }

    private static Val has(Val value, Val name) {
        if (value instanceof Lister) {
            return undefined(value, "has", name);
        }
        return Types.boolOf(value instanceof Mapper map && map.find(name) != null);
    }

    private static boolean isEqual(Val left, Val right) {
        if (left instanceof Lister a && right instanceof Lister b) {
            IteratorT others = b.iterator();
            return a.size().intValue() == b.size().intValue()
                    && !any(a.iterator(), each -> !isEqual(each, others.next()));
        }
        if (left instanceof Mapper a && right instanceof Mapper b) {
            return a.size().intValue() == b.size().intValue()
                    && !any(a.iterator(), key -> b.find(key) == null || !isEqual(a.get(key), b.get(key)));
        }
        boolean isComparable = left.type().equals(right.type()) || (isNumber(left) && isNumber(right));
        return isComparable && left.equal(right) == BoolT.True;
    }

    private static boolean isNumber(Val value) {
        return value instanceof DoubleT || value instanceof IntT || value instanceof UintT;
    }

    private static Val in(Val value, Val container) {
        if (container instanceof Lister list) {
            return Types.boolOf(any(list.iterator(), each -> isEqual(value, each)));
        }
        return container instanceof Mapper map
                ? Types.boolOf(any(map.iterator(), key -> isEqual(value, key)))
                : undefined(value, "in", container);
    }

    private static boolean any(IteratorT values, Predicate<Val> test) {
        while (values.hasNext() == BoolT.True) {
            if (test.test(values.next())) {
                return true;
            }
        }
        return false;
    }

    /** Numbers of JSON are doubles. Dapr fails for {@code event.data.count + 1}; here a whole number counts as an integer then. */
    private static BinaryOperator<Val> arithmetic(BinaryOperator<Val> operator) {
        return (left, right) -> left instanceof IntT || right instanceof IntT
                ? operator.apply(integer(left), integer(right))
                : operator.apply(left, right);
    }

    private static Val integer(Val value) {
        if (value instanceof DoubleT) {
            double number = value.doubleValue();
            if (number == Math.rint(number) && Math.abs(number) < 0x1p63) {
                return IntT.intOf((long) number);
            }
        }
        return value;
    }

    private static Val string(Val value) {
        if (value instanceof DoubleT && Double.isFinite(value.doubleValue())) {
            return StringT.stringOf(
                    BigDecimal.valueOf(value.doubleValue()).stripTrailingZeros().toPlainString());
        }
        return value instanceof NullT
                ? Err.newTypeConversionError(value.type(), StringT.StringType)
                : value.convertToType(StringT.StringType);
    }

    private static Val bool(Val value) {
        if (value instanceof StringT
                && value.value() instanceof String text
                && (TRUE.contains(text) || FALSE.contains(text))) {
            return Types.boolOf(TRUE.contains(text));
        }
        return value instanceof BoolT ? value : Err.newTypeConversionError(value.type(), BoolT.BoolType);
    }

    private static Val undefined(Val left, String operator, Val right) {
        return Err.noSuchOverload(left, operator, right);
    }
}
