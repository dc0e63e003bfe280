/** What the classes of an application declare: workflows, activities, their names and signatures, and how their values are stored. */
@NullMarked
package dev.inlay.internal.workflow.typed.declaration;

import org.jspecify.annotations.NullMarked;
