package dev.inlay.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.inlay.internal.boot.MissingModuleException;
import dev.inlay.internal.support.DetachedThreads;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What is offered to users names nothing that is not. */
@AnalyzeClasses(packages = "dev.inlay", importOptions = DoNotIncludeTests.class)
class ApiBoundaryTests {

    /** Programs and generated code. */
    private static final String[] NO_LIBRARY = {
        "dev.inlay.controlplane..", "dev.inlay.sidecar..", "dev.inlay.protocol.."
    };

    @ArchTest
    static final ArchRule apiSignaturesContainNoPlumbing = classes()
            .that(DescribedPredicate.describe("are API", (JavaClass type) -> isVisible(type) && !isPlumbing(type)))
            .and()
            .resideOutsideOfPackages(NO_LIBRARY)
            .should(notExpose("plumbing", ApiBoundaryTests::isPlumbing))
            .because("nobody can use such a signature without plumbing; make the type API, or make the member"
                    + " package-private, or move it to a package named internal");

    @ArchTest
    static void theRulesFindPlumbingInEveryPartOfASignature(JavaClasses unused) {
        JavaClasses leak = new ClassFileImporter().importClasses(Leak.class);

        assertThat(violations(notExpose("plumbing", ApiBoundaryTests::isPlumbing), leak))
                .hasSize(5);
    }

    private static List<String> violations(ArchCondition<JavaClass> condition, JavaClasses classes) {
        return classes().should(condition).evaluate(classes).getFailureReport().getDetails();
    }

    interface Leak extends Iterable<MissingModuleException> {
        MissingModuleException CONSTANT = MissingModuleException.network("A test");

        List<? extends MissingModuleException> result();

        void parameter(DetachedThreads[] threads);

        void failure() throws MissingModuleException;
    }

    private static ArchCondition<JavaClass> notExpose(String description, Predicate<JavaClass> isHidden) {
        return new ArchCondition<>("not have " + description + " in their signatures") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                Stream<JavaType> declaration = Stream.of(
                                type.getSuperclass().stream(),
                                type.getInterfaces().stream(),
                                type.getTypeParameters().stream())
                        .flatMap(types -> types);
                report(type.getName(), declaration.flatMap(each -> each.getAllInvolvedRawTypes().stream()), events);
                type.getMembers().stream()
                        .filter(member ->
                                isOpen(member) && !member.getModifiers().contains(JavaModifier.SYNTHETIC))
                        .forEach(member -> report(member.getFullName(), signature(member), events));
            }

            private void report(String owner, Stream<JavaClass> used, ConditionEvents events) {
                used.map(JavaClass::getBaseComponentType)
                        .filter(isHidden)
                        .distinct()
                        .forEach(hidden ->
                                events.add(SimpleConditionEvent.violated(owner, owner + " has " + hidden.getName())));
            }
        };
    }

    private static Stream<JavaClass> signature(JavaMember member) {
        Set<JavaClass> thrown = member instanceof JavaCodeUnit code ? Set.copyOf(code.getExceptionTypes()) : Set.of();
        return Stream.concat(member.getAllInvolvedRawTypes().stream(), thrown.stream());
    }

    private static boolean isOpen(HasModifiers element) {
        return element.getModifiers().contains(JavaModifier.PUBLIC)
                || element.getModifiers().contains(JavaModifier.PROTECTED);
    }

    private static boolean isVisible(JavaClass type) {
        return isOpen(type)
                && type.getEnclosingClass().map(ApiBoundaryTests::isVisible).orElse(true);
    }

    private static boolean isPlumbing(JavaClass type) {
        return type.getPackageName().matches("dev\\.inlay(\\..+)?\\.internal(\\..+)?");
    }
}
