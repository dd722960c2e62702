package dev.holdpoint.core.verdict.catalog;

import dev.holdpoint.core.plan.Value;
import java.util.Optional;

/** The syntax and the resource types of CloudFormation templates. */
public interface TemplateFormat {
    /** For a catalog without CloudFormation's types, to which every template is unreadable. */
    TemplateFormat NONE = new TemplateFormat() {
        @Override
        public Optional<Value> parse(String text) {
            return Optional.empty();
        }

        @Override
        public Optional<TemplateType> type(String name) {
            return Optional.empty();
        }
    };

    /** Wraps a YAML scalar such as {@code yes} or {@code 010}, whose value depends on the parser. */
    String UNQUOTED = "Fn::Unquoted";

    /** The document, with YAML's short functions in their long form; empty if it is invalid or ambiguous. */
    Optional<Value> parse(String text);

    /** Looks up a name such as {@code AWS::SQS::Queue}. */
    Optional<TemplateType> type(String name);

    /** Looks up a type of the {@code awscc} provider, which is generated from CloudFormation's. */
    default Optional<TemplateType> generated(String type) {
        return Optional.empty();
    }
}
