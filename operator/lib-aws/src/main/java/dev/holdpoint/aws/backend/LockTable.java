package dev.holdpoint.aws.backend;

import dev.holdpoint.aws.copies.BucketCalls;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;

/** The DynamoDB table of a backend. Each item has a {@code LockID} and one string. */
record LockTable(DynamoDbClient client, String name) {
    private static final String KEY = "LockID";

    /** An item without the attribute gives an empty string. */
    Optional<String> get(String id, String attribute) {
        GetItemResponse response = request(
                "dynamodb:GetItem",
                () -> client.getItem(it -> it.tableName(name).key(key(id)).consistentRead(true)));
        return response.item().isEmpty()
                ? Optional.empty()
                : Optional.of(Optional.ofNullable(response.item().get(attribute))
                        .map(AttributeValue::s)
                        .orElse(""));
    }

    /** @param replaced empty if there must be no such item */
    boolean put(String id, String attribute, String value, Optional<String> replaced) {
        PutItemRequest.Builder put = PutItemRequest.builder()
                .tableName(name)
                .item(Map.of(KEY, AttributeValue.fromS(id), attribute, AttributeValue.fromS(value)));
        replaced.ifPresentOrElse(
                old -> put.conditionExpression("#a = :old")
                        .expressionAttributeNames(Map.of("#a", attribute))
                        .expressionAttributeValues(Map.of(":old", AttributeValue.fromS(old))),
                () -> put.conditionExpression("attribute_not_exists(" + KEY + ")"));
        return conditionally("dynamodb:PutItem", () -> client.putItem(put.build()));
    }

    boolean delete(String id, String attribute, String value) {
        return conditionally(
                "dynamodb:DeleteItem",
                () -> client.deleteItem(it -> it.tableName(name)
                        .key(key(id))
                        .conditionExpression("#a = :old")
                        .expressionAttributeNames(Map.of("#a", attribute))
                        .expressionAttributeValues(Map.of(":old", AttributeValue.fromS(value)))));
    }

    private static Map<String, AttributeValue> key(String id) {
        return Map.of(KEY, AttributeValue.fromS(id));
    }

    private boolean conditionally(String permission, Runnable write) {
        return request(permission, () -> {
            try {
                write.run();
                return true;
            } catch (ConditionalCheckFailedException e) {
                return false;
            }
        });
    }

    private <T> T request(String permission, Supplier<T> call) {
        return BucketCalls.request(
                "the DynamoDB table " + name,
                e -> BucketCalls.remedy(e, permission)
                        .orElse(
                                "check the backend's dynamodb_table and region. A table of another AWS account needs spec.backend.role"),
                call);
    }
}
