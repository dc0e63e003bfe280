/** A state store on Amazon DynamoDB. */
@NullMarked
package dev.inlay.component.dynamodb.internal;

import org.jspecify.annotations.NullMarked;
