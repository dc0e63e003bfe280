/**
 * The contract of an application: what it stores and handles, and in which shapes. Start at {@link dev.inlay.internal.contract.Contracts}.
 * {@link dev.inlay.internal.contract.ShapeComparison} is the one comparison, by which work is routed, read, and checked before a deployment.
 */
@NullMarked
package dev.inlay.internal.contract;

import org.jspecify.annotations.NullMarked;
