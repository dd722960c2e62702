package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.verdict.catalog.Glob;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Classifies AWS IAM actions by the risk that matters to a reviewer. All action names are in lower case. */
final class AwsActions {
    private static final Pattern TELLING =
            Pattern.compile("[a-z0-9-]+:(get|list|describe|batchget|head|lookup|search|view)[a-z0-9*?]*");

    /** They begin like the harmless ones, and hand out data, secrets or other rights. */
    private static final List<String> GIVING = List.of(
            "secretsmanager:getsecretvalue",
            "secretsmanager:batchgetsecretvalue",
            "ssm:getparameter",
            "ssm:getparameters",
            "ssm:getparametersbypath",
            "ssm:getparameterhistory",
            "sts:getfederationtoken",
            "sts:getsessiontoken",
            "redshift:getclustercredentials",
            "redshift:getclustercredentialswithiam",
            "redshift-serverless:getcredentials",
            "cognito-identity:getcredentialsforidentity",
            "codeartifact:getauthorizationtoken",
            "ec2:getpassworddata",
            "lambda:getfunction",
            "s3:getobject",
            "s3:getobjectversion",
            "dynamodb:getitem",
            "dynamodb:batchgetitem",
            "dynamodb:getrecords",
            "kinesis:getrecords",
            "ebs:getsnapshotblock",
            "logs:getlogevents",
            "logs:getlogobject",
            "athena:getqueryresults",
            "athena:getqueryresultsstream",
            "cloudtrail:getqueryresults",
            "ec2:getconsoleoutput",
            "glacier:getjoboutput",
            "codecommit:getfile",
            "codecommit:getblob");

    private static final List<String> READING = List.of(
            "kms:decrypt",
            "sqs:receivemessage",
            "ecr:batchgetimage",
            "elasticfilesystem:clientmount",
            "dynamodb:query",
            "es:eshttpget",
            "execute-api:invoke");

    /** Whoever may do one of these can have any other right. */
    private static final Pattern IDENTITIES = Pattern.compile("(iam|sts|sso|organizations):.*");

    /** Each takes away for good what it names, or lets somebody else have it, read it or run something on it. */
    private static final List<String> TAKING = List.of(
            "backup:delete*",
            "cloudformation:deletestack",
            "cloudtrail:deletetrail",
            "cloudtrail:stoplogging",
            "codebuild:updateproject",
            "cognito-idp:adminsetuserpassword",
            "cognito-idp:deleteuserpool",
            "dynamodb:deletebackup",
            "dynamodb:deletetable",
            "dynamodb:putresourcepolicy",
            "ec2-instance-connect:sendsshpublickey",
            "ec2:deletesnapshot",
            "ec2:deletevolume",
            "ec2:deregisterimage",
            "ec2:modifyimageattribute",
            "ec2:modifyinstanceattribute",
            "ec2:modifysnapshotattribute",
            "ec2:terminateinstances",
            "ecr:deleterepository",
            "ecr:setrepositorypolicy",
            "ecs:executecommand",
            "eks:associateaccesspolicy",
            "eks:createaccessentry",
            "eks:deletecluster",
            "elasticache:delete*",
            "elasticfilesystem:deletefilesystem",
            "elasticfilesystem:putfilesystempolicy",
            "es:delete*domain",
            "fsx:delete*",
            "glacier:delete*",
            "guardduty:deletedetector",
            "kafka:deletecluster",
            "kinesis:deletestream",
            "kms:creategrant",
            "kms:deleteimportedkeymaterial",
            "kms:disablekey",
            "kms:putkeypolicy",
            "kms:schedulekeydeletion",
            "lambda:addpermission",
            "lambda:updatefunctioncode",
            "lambda:updatefunctionconfiguration",
            "logs:deleteloggroup",
            "memorydb:delete*",
            "rds:delete*",
            "rds:modifydb*",
            "redshift:delete*",
            "route53:deletehostedzone",
            "s3:bypassgovernanceretention",
            "s3:deletebucket",
            "s3:deletebucketpolicy",
            "s3:deleteobjectversion",
            "s3:putaccountpublicaccessblock",
            "s3:putbucketacl",
            "s3:putbucketpolicy",
            "s3:putbucketpublicaccessblock",
            "s3:putbucketversioning",
            "s3:putencryptionconfiguration",
            "s3:putlifecycleconfiguration",
            "s3:putreplicationconfiguration",
            "secretsmanager:deletesecret",
            "secretsmanager:putresourcepolicy",
            "sns:addpermission",
            "sqs:addpermission",
            "sqs:deletequeue",
            "sqs:purgequeue",
            "sqs:setqueueattributes",
            "ssm:sendcommand",
            "ssm:startautomationexecution",
            "ssm:startsession");

    /** For these AWS allows no narrower resource, or every function and instance has them. */
    private static final Set<String> USUAL = Set.of(
            "cloudwatch:putmetricdata",
            "ecr:batchchecklayeravailability",
            "ecr:getauthorizationtoken",
            "ec2:createnetworkinterface",
            "ec2:deletenetworkinterface",
            "ec2:assignprivateipaddresses",
            "ec2:unassignprivateipaddresses",
            "logs:createloggroup",
            "logs:createlogstream",
            "logs:putlogevents",
            "ssm:updateinstanceinformation",
            "ssmmessages:createcontrolchannel",
            "ssmmessages:createdatachannel",
            "ssmmessages:opencontrolchannel",
            "ssmmessages:opendatachannel",
            "xray:puttelemetryrecords",
            "xray:puttracesegments");

    /** {@code arn:partition:service:region:account:} before what is named, and the kind of it; S3 begins with a bucket's name. */
    private static final Pattern NAMELESS =
            Pattern.compile("[*?]+|[^:]*:[^:]*:(s3:::[*?/:]+|(?!s3:::)[^:]*:[^:]*:[^:]*:([a-z-]+[/:])?[*?/:]+)");

    private static final Pattern SUFFIX = Pattern.compile("-(\\*|\\?{6})$");

    /** The kind and the name, without what follows them: an index, a version, a stream. */
    private static final Pattern NAMED = Pattern.compile("[^:/]*+(:[^:]*+|/[^:/]*+)?+");

    private static final int ARN_FIELDS = 6;

    private static final Map<String, List<String>> GIVING_BY_SERVICE = byService(GIVING);
    private static final Map<String, List<String>> TAKING_BY_SERVICE = byService(TAKING);

    private AwsActions() {}

    private static Map<String, List<String>> byService(List<String> actions) {
        return actions.stream().collect(Collectors.groupingBy(AwsActions::service));
    }

    private static String service(String action) {
        return action.substring(0, Math.max(0, action.indexOf(':')));
    }

    /** It tells how things are, and gives away nothing. */
    static boolean tells(String action) {
        return TELLING.matcher(action).matches() && !gives(action);
    }

    /** Whoever may do it reads what is kept there. */
    static boolean gives(String action) {
        String service = service(action);
        List<String> known =
                service.isEmpty() || hasWildcard(service) ? GIVING : GIVING_BY_SERVICE.getOrDefault(service, List.of());
        return known.stream().anyMatch(giving -> Glob.matches(action, giving));
    }

    /** Whether clients need it to read a resource's data or messages. */
    static boolean reads(String action) {
        return gives(action) || READING.stream().anyMatch(reading -> Glob.matches(action, reading));
    }

    static boolean ofIdentities(String action) {
        return IDENTITIES.matcher(action).matches();
    }

    /** Whoever may do it ends or takes over what the policy names, however exactly that is named. */
    static boolean takes(String action) {
        return TAKING_BY_SERVICE.getOrDefault(service(action), List.of()).stream()
                .anyMatch(taking -> Glob.matches(taking, action));
    }

    static boolean usual(String action) {
        return USUAL.contains(action);
    }

    static boolean hasWildcard(String action) {
        return action.indexOf('*') >= 0 || action.indexOf('?') >= 0;
    }

    /**
     * Whether a pattern covers many buckets, secrets or tables by how their names begin, also those that are made later. All that
     * is inside one of them is not meant, nor the six letters that Secrets Manager appends to a name.
     */
    static boolean several(String resource) {
        String[] fields = resource.split(":", ARN_FIELDS);
        if (fields.length < ARN_FIELDS) {
            return false;
        }
        String rest = fields[ARN_FIELDS - 1];
        return hasWildcard(
                switch (fields[2]) {
                    case "s3", "execute-api" -> rest.split("/", 2)[0];
                    case "secretsmanager" -> SUFFIX.matcher(rest).replaceFirst("");
                    case "ssm", "ecr" -> rest;
                    // Every function writes its logs so, and models are AWS's own.
                    case "logs", "bedrock" -> "";
                    default ->
                        NAMED.matcher(rest).results().findFirst().orElseThrow().group();
                });
    }

    /** Whether a pattern of resources names none in particular. */
    static boolean everything(String resource) {
        String first = resource.split(":", 2)[0];
        boolean arn = first.equals("arn") || hasWildcard(first);
        int fields = resource.split(":", -1).length;
        // What a short pattern leaves out may be anything.
        String whole = arn ? resource + ":*".repeat(Math.max(0, ARN_FIELDS - fields)) : resource;
        return NAMELESS.matcher(whole).matches();
    }
}
