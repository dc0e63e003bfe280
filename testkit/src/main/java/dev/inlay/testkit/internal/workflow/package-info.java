/** The rules for the indexes of workflows in Inlay's own state stores. */
@NullMarked
package dev.inlay.testkit.internal.workflow;

import org.jspecify.annotations.NullMarked;
