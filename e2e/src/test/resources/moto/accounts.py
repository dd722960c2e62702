"""Moto with several accounts that know their callers.

usage: accounts.py ADDRESS PORT CALLS [SIMULATOR...]

Plain moto lets anyone assume any role, and judges a bucket policy without the caller. This wrapper answers STS itself, maps each
access key to a user or a role, and runs each request in the caller's account. It appends every request to the file CALLS. With a
SIMULATOR command, that process judges the requests to STS, S3 and DynamoDB by the policies in moto's IAM.

Signatures, of requests and of tokens, are not checked. The key user-ACCOUNT-NAME or role-ACCOUNT-NAME signs in as that identity,
and the user "admin" exists in every account.
"""

import base64
import datetime
import functools
import io
import json
import re
import secrets
import subprocess
import sys
import threading
from urllib.parse import parse_qsl
from xml.sax.saxutils import escape

import boto3
from moto.iam.models import iam_backends
from moto.server import DomainDispatcherApplication, create_backend_app
from werkzeug.serving import WSGIRequestHandler, run_simple
from werkzeug.wrappers import Request, Response

ADDRESS, PORT, CALLS, *SIMULATOR = sys.argv[1:]
EVERYTHING = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "*", "Resource": "*"}]}
S3_VERBS = {"GET": "Get", "HEAD": "Get", "PUT": "Put", "POST": "Put", "DELETE": "Delete"}

moto = DomainDispatcherApplication(create_backend_app)
simulator = subprocess.Popen(SIMULATOR, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) if SIMULATOR else None
lock = threading.Lock()
sessions = {}
bucket_owners = {}
bucket_policies = {}


class Denied(Exception):
    pass


class Caller:
    def __init__(self, arn, mfa=False, session="session"):
        self.arn, self.mfa = arn, mfa
        self.account, self.name = arn.split(":")[4], arn.split("/")[-1]
        self.is_role = ":role/" in arn
        self.principal = f"arn:aws:sts::{self.account}:assumed-role/{self.name}/{session}" if self.is_role else arn

    def policies(self):
        """The identity's part of a simulation."""
        if self.arn.endswith(":user/admin"):
            return {"identityPolicies": [{"name": "admin", "policy": EVERYTHING}]}
        iam = iam_backends[self.account]["global"]
        identity = find_role(self.arn) if self.is_role else iam.users.get(self.name)
        if identity is None:
            raise Denied(f"{self.arn} does not exist")
        attached = {**identity.policies, **{arn: current(iam, arn) for arn in identity.managed_policies}}
        found = {"identityPolicies": [{"name": name, "policy": json.loads(text)} for name, text in attached.items()]}
        if self.is_role and identity.permissions_boundary_arn:
            boundary = json.loads(current(iam, identity.permissions_boundary_arn))
            found["permissionBoundaryPolicies"] = [{"name": "boundary", "policy": boundary}]
        return found


def current(iam, arn):
    return next(version.document for version in iam.get_policy(arn).versions if version.is_default)


def find_role(arn):
    return next((role for role in iam_backends[arn.split(":")[4]]["global"].roles.values() if role.arn == arn), None)


@functools.cache
def simulate(question):
    with lock:
        print(question, file=simulator.stdin, flush=True)
        answer = json.loads(simulator.stdout.readline())
    if "error" in answer:
        raise RuntimeError(f"the simulator says {answer} about {json.loads(question)['request']}")
    return answer["decision"] == "Allowed"


def record(caller, action, resource, allowed=True):
    with lock, open(CALLS, "a") as calls:
        print(json.dumps({"caller": caller, "action": action, "resource": resource, "allowed": allowed}), file=calls)
    if not allowed:
        raise Denied(f"User: {caller} is not authorized to perform: {action} on resource: {resource}")


def allows(principal, identity, action, resource, account, policy, context):
    request = {"principal": principal, "action": action, "resource": {"resource": resource, "accountId": account}}
    question = {**identity, "request": {**request, "contextVariables": context}}
    return simulate(json.dumps({**question, "resourcePolicy": policy} if policy else question))


def judge(caller, action, resource, account, policy=None, **context):
    context.update({"aws:PrincipalArn": caller.arn, "aws:PrincipalAccount": caller.account, "aws:ResourceAccount": account})
    if caller.mfa:
        context["aws:MultiFactorAuthPresent"] = "true"
    allowed = not simulator or allows(caller.principal, caller.policies(), action, resource, account, policy, context)
    record(caller.arn, action, resource, allowed)


def trust_policy(caller, action, arn):
    role = find_role(arn) if simulator else None
    if simulator and role is None:
        record(caller, action, arn, False)
    return role and json.loads(role.assume_role_policy_document)


def credentials(caller):
    key = "ASIA" + secrets.token_hex(8).upper()
    sessions[key] = caller
    end = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=1)
    return (
        f"<Credentials><AccessKeyId>{key}</AccessKeyId><SecretAccessKey>{secrets.token_hex(20)}</SecretAccessKey>"
        f"<SessionToken>{secrets.token_hex(20)}</SessionToken><Expiration>{end:%Y-%m-%dT%H:%M:%SZ}</Expiration></Credentials>"
    )


def assumed(form, mfa):
    role = Caller(form["RoleArn"], mfa, form["RoleSessionName"])
    user = f"<AssumedRoleUser><Arn>{role.principal}</Arn><AssumedRoleId>AROA:{role.name}</AssumedRoleId></AssumedRoleUser>"
    return credentials(role) + user


def web_identity(form):
    action, arn = "sts:AssumeRoleWithWebIdentity", form["RoleArn"]
    claims = json.loads(base64.urlsafe_b64decode(form["WebIdentityToken"].split(".")[1] + "=="))
    issuer, account = claims["iss"].removeprefix("https://"), arn.split(":")[4]
    provider = f"arn:aws:iam::{account}:oidc-provider/{issuer}"
    # The simulator drops the context keys of an issuer that it does not know, so they get the name of a known one.
    trust = json.loads(json.dumps(trust_policy(claims["sub"], action, arn)).replace(f'"{issuer}:', '"accounts.google.com:'))
    context = {"accounts.google.com:sub": claims["sub"], "accounts.google.com:aud": claims["aud"][0]}
    allowed = not simulator or (
        provider in iam_backends[account]["global"].open_id_providers
        and allows(provider, {}, action, arn, account, trust, context)
    )
    record(claims["sub"], action, arn, allowed)
    return assumed(form, False)


def sts(caller, form, region):
    action = form["Action"]
    if action == "AssumeRoleWithWebIdentity":
        result = web_identity(form)
    elif action == "GetCallerIdentity":
        record(caller.arn, "sts:GetCallerIdentity", "*")
        result = f"<Arn>{caller.principal}</Arn><UserId>AIDA</UserId><Account>{caller.account}</Account>"
    elif action == "GetSessionToken":
        result = credentials(Caller(caller.arn, "TokenCode" in form))
    else:
        arn, mfa = form["RoleArn"], caller.mfa or "TokenCode" in form
        context = {"aws:RequestedRegion": region, "sts:RoleSessionName": form["RoleSessionName"]}
        if "ExternalId" in form:
            context["sts:ExternalId"] = form["ExternalId"]
        trust = trust_policy(caller.arn, "sts:" + action, arn)
        judge(Caller(caller.arn, mfa), "sts:" + action, arn, arn.split(":")[4], trust, **context)
        result = assumed(form, mfa)
    namespace = "https://sts.amazonaws.com/doc/2011-06-15/"
    return Response(f'<{action}Response xmlns="{namespace}"><{action}Result>{result}</{action}Result></{action}Response>', mimetype="text/xml")


def s3(caller, request):
    """Judges a request in the path style. Bucket policies stay here, because moto would apply them to every caller."""
    bucket, _, key = request.path[1:].partition("/")
    arn = f"arn:aws:s3:::{bucket}"
    if request.method == "PUT" and not key and not request.args:
        bucket_owners[bucket] = caller.account
    owner, policy = bucket_owners.get(bucket, caller.account), bucket_policies.get(bucket)
    if key:
        action = "s3:" + S3_VERBS[request.method] + ("ObjectVersion" if "versionId" in request.args else "Object")
        judge(caller, action, f"{arn}/{key}", owner, policy)
    elif "policy" in request.args:
        judge(caller, f"s3:{S3_VERBS[request.method]}BucketPolicy", arn, owner, policy)
        if request.method == "GET":
            return Response(json.dumps(policy)) if policy else None
        bucket_policies[bucket] = json.loads(request.get_data()) if request.method == "PUT" else None
        return Response(status=204)
    elif request.method in ("GET", "HEAD"):
        judge(caller, "s3:ListBucket", arn, owner, policy, **{"s3:prefix": request.args.get("prefix", "")})
    return None


def signed_in(request):
    """The caller, the region and the service. Only STS takes unsigned requests: buckets block public access."""
    scope = re.search(r"Credential=([^/]+)/\d+/([^/]+)/([^/]+)/", request.headers.get("Authorization", ""))
    if not scope:
        if request.path != "/":
            record("anonymous", "s3:" + S3_VERBS[request.method] + "Object", "arn:aws:s3:::" + request.path[1:], False)
        return None, "", "sts"
    key, region, service = scope.groups()
    named = re.fullmatch(r"(user|role)-(\d{12})-(.+)", key)
    if not named and key not in sessions:
        raise Denied("The security token included in the request is invalid")
    return Caller("arn:aws:iam::{1}:{0}/{2}".format(*named.groups())) if named else sessions[key], region, service


def administer(order):
    """Calls an operation of boto3 as an account's administrator."""
    client = boto3.Session(f"user-{order['account']}-admin", "none", region_name=order["region"]).client(
        order["service"], endpoint_url=f"http://{ADDRESS}:{PORT}"
    )
    answer = getattr(client, order["operation"])(**order["parameters"])
    return Response(json.dumps(answer, default=lambda it: it.read().decode() if hasattr(it, "read") else str(it)))


def answer(request):
    """A response, or None if moto gives it."""
    if request.path == "/moto-api/":
        return Response("ready")
    if request.path == "/moto-api/administer":
        return administer(json.loads(request.get_data()))
    caller, region, service = signed_in(request)
    if service != "s3":
        body = request.get_data()
        request.environ["wsgi.input"] = io.BytesIO(body)
        form = dict(parse_qsl(body.decode()))
        if service == "sts":
            return sts(caller, form, region)
        action = service + ":" + (request.headers.get("X-Amz-Target", "").split(".")[-1] or form.get("Action", request.method))
        if service == "dynamodb":
            table = json.loads(body).get("TableName", "*")
            judge(caller, action, f"arn:aws:dynamodb:{region}:{caller.account}:table/{table}", caller.account)
        else:
            record(caller.arn, action, form.get("Name") or form.get("TopicArn", ""))
    request.environ["HTTP_X_MOTO_ACCOUNT_ID"] = caller.account
    return s3(caller, request) if service == "s3" else None


def denial(request, why):
    request.get_data()
    if "X-Amz-Target" in request.headers:
        error = {"__type": "com.amazon.coral.service#AccessDeniedException", "Message": why}
        return Response(json.dumps(error), 400, mimetype="application/x-amz-json-1.0")
    error = f"<Error><Code>AccessDenied</Code><Message>{escape(why)}</Message></Error>"
    in_s3 = request.path != "/" or "/s3/aws4_request" in request.headers.get("Authorization", "")
    return Response(error if in_s3 else f"<ErrorResponse>{error}</ErrorResponse>", 403, mimetype="text/xml")


def application(environ, start_response):
    request = Request(environ)
    try:
        response = answer(request)
    except Denied as why:
        response = denial(request, str(why))
    return (response or moto)(environ, start_response)


class Handler(WSGIRequestHandler):
    """Sends a response in one write. Go's SDK can close the connection between the headers and the body, and then repeats the request."""

    wbufsize = 1 << 16

    def handle_expect_100(self):
        accepted = super().handle_expect_100()
        self.wfile.flush()
        return accepted


run_simple(ADDRESS, int(PORT), application, threaded=True, request_handler=Handler)
