package dev.inlay.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.function.Predicate;

/**
 * A slice for each package directly below a parent, with its subpackages, and one for the classes of the parent itself. ArchUnit's
 * {@code matching} would compile its pattern again for every dependency.
 *
 * @param parent with a dot at its end
 * @param isSlice gets the full name of the package
 */
record Packages(String parent, Predicate<String> isSlice) implements SliceAssignment {

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
        String name = type.getPackageName() + ".";
        int end = name.equals(parent) ? name.length() - 1 : name.indexOf('.', parent.length());
        return name.startsWith(parent) && end > 0 && isSlice.test(name.substring(0, end))
                ? SliceIdentifier.of(name.substring(0, end))
                : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
        return "the packages in " + parent;
    }
}
