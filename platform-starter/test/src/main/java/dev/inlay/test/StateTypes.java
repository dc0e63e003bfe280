package dev.inlay.test;

import dev.inlay.codec.TypeRef;
import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.PassedTypes;
import dev.inlay.internal.contract.Declaration;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateClient;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Finds the types as which the beans of an application read state. */
final class StateTypes {

    private static final Set<String> CLIENTS =
            Set.of(ClassFiles.internalName(StateClient.class), ClassFiles.internalName(BlockingStateClient.class));
    private static final Set<String> READS = Set.of("get", "entry", "getAll", "query");

    private StateTypes() {}

    /** They are named without their packages, so that a moved class keeps its entry. */
    static List<Declaration> of(ApplicationContext context) {
        return Stream.of(context.getBeanDefinitionNames())
                .flatMap(bean -> Stream.ofNullable(context.getType(bean, false)))
                .map(ClassUtils::getUserClass)
                .filter(type -> !type.getName().startsWith("org.springframework."))
                .flatMap(StateTypes::readBy)
                .sorted(Comparator.comparing(Type::getTypeName))
                .map(type -> Declaration.of(WorkKind.STATE, type.getTypeName().replaceAll("[\\w.$]+[.$]", ""))
                        .withValue(type))
                .toList();
    }

    private static Stream<Type> readBy(Class<?> bean) {
        try {
            return PassedTypes.of(
                    bean, call -> CLIENTS.contains(call.owner()) && READS.contains(call.name()), TypeRef.class)
                    .stream();
        } catch (IOException | ClassNotFoundException e) {
            throw new AssertionError("the class file of " + bean.getName() + " cannot be read", e);
        }
    }
}
