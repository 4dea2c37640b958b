"""The nginx rules that block exploits and limit login attempts do not reject legitimate requests."""

from __future__ import annotations

import datetime
import io
import time

import pytest
import requests
from botocore.exceptions import ClientError
from minio.commonconfig import SnowballObject

from tests.support.scenario.hosts import ssh


def test_nginx_rules_against_exploits_do_not_block_legitimate_requests(cluster, s3, bucket):
    s3.put_bucket_versioning(Bucket=bucket, VersioningConfiguration={"Status": "Enabled"})
    version = s3.put_object(Bucket=bucket, Key="a/one", Body=b"1", Tagging="team=ocr")["VersionId"]
    s3.put_object_tagging(Bucket=bucket, Key="a/one", VersionId=version, Tagging={"TagSet": []})
    assert s3.get_object_tagging(Bucket=bucket, Key="a/one")["TagSet"] == []
    s3.copy_object(
        Bucket=bucket,
        Key="a/two",
        CopySource={"Bucket": bucket, "Key": "a/one", "VersionId": version},
    )
    found = s3.list_objects_v2(Bucket=bucket, Prefix="a/", Delimiter="/", MaxKeys=1)
    assert [item["Key"] for item in found["Contents"]] == ["a/one"] and found["IsTruncated"]
    assert {
        item["Key"] for item in s3.list_object_versions(Bucket=bucket, Prefix="a/")["Versions"]
    } == {"a/one", "a/two"}
    s3.delete_object(Bucket=bucket, Key="a/one", VersionId=version)
    with pytest.raises(ClientError):
        s3.head_object(Bucket=bucket, Key="a/one")
    s3.put_bucket_tagging(Bucket=bucket, Tagging={"TagSet": [{"Key": "team", "Value": "ocr"}]})
    s3.delete_bucket_tagging(Bucket=bucket)
    cluster.minio().upload_snowball_objects(
        bucket, [SnowballObject("b/three", data=io.BytesIO(b"3"), length=1)]
    )
    assert s3.get_object(Bucket=bucket, Key="b/three")["Body"].read() == b"3"
    cluster.mc("admin", "replicate", "status", "oracle1")


def test_load_balancer_blocks_no_s3_feature_if_the_server_has_the_security_patches(cluster, s3):
    """nginx blocks some S3 features to protect unpatched servers. A patched server is safe without those filters."""
    place = {"Bucket": "all-of-s3", "Key": "key"}
    s3.create_bucket(Bucket=place["Bucket"], ObjectLockEnabledForBucket=True)
    try:
        version = s3.put_object(**place, Body=b"1,2\n", Tagging="a=b")["VersionId"]
        until = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=1)
        s3.put_object_retention(**place, Retention={"Mode": "GOVERNANCE", "RetainUntilDate": until})
        s3.put_object_retention(**place, Retention={}, BypassGovernanceRetention=True)
        s3.delete_object_tagging(**place)
        assert s3.get_object_attributes(**place, ObjectAttributes=["ObjectSize"])["ObjectSize"] == 4
        # This refusal is the server's, so nginx has passed the request.
        with pytest.raises(s3.exceptions.ClientError, match="select to minio_server_optional_apis"):
            s3.select_object_content(
                **place,
                ExpressionType="SQL",
                Expression="select _2 from s3object",
                InputSerialization={"CSV": {}},
                OutputSerialization={"CSV": {}},
            )
    finally:
        s3.delete_object(**place, VersionId=version)
        s3.delete_bucket(Bucket=place["Bucket"])


def test_login_attempts_are_rate_limited(cluster):
    """After a burst, the load balancer allows one LDAP password attempt per second."""
    question = f"{cluster.endpoint}/?Action=AssumeRoleWithLDAPIdentity&Version=2011-06-15&LDAPUsername=somebody&LDAPPassword=wrong"
    began = time.monotonic()
    said = [
        requests.post(question, verify=cluster.ca, timeout=20).status_code for _attempt in range(60)
    ]
    # The rate limit lets the first request and a burst of 30 through, then one per second. The others get 503.
    assert said[0] == 400 and set(said) == {400, 503}
    assert said.count(400) <= 32 + time.monotonic() - began


# S3 clients from Debian's packages to test. They run on the host minio1, because it trusts the cluster's CA.
OTHER_CLIENTS = {
    "rclone": "unset AWS_CA_BUNDLE; rclone copy /usr/share/doc/bash :s3:$BUCKET/a && rclone sync :s3:$BUCKET/a :s3:$BUCKET/b && rclone check /usr/share/doc/bash :s3:$BUCKET/b",
    "restic": "restic () { command restic --cacert $AWS_CA_BUNDLE $@; }; restic init && restic backup /usr/share/doc/bash && restic check --read-data && restic restore latest --target /tmp/restic "
    "&& diff -r /usr/share/doc/bash /tmp/restic/usr/share/doc/bash",
    "awscli": "head -c 20000000 /dev/urandom > /tmp/big && $AWS s3 cp /tmp/big s3://$BUCKET/a/big && $AWS s3 cp s3://$BUCKET/a/big /tmp/back "
    "&& cmp /tmp/big /tmp/back && $AWS s3 sync s3://$BUCKET/a s3://$BUCKET/b && $AWS s3 rm --recursive s3://$BUCKET/a",
}


@pytest.mark.nightly
@pytest.mark.parametrize("client", OTHER_CLIENTS)
def test_s3_clients_packaged_by_debian_work_through_the_load_balancer(cluster, bucket, client):
    ca = "/etc/minio/certs/CAs/ca.crt"
    settings = {
        "BUCKET": bucket,
        "AWS_ACCESS_KEY_ID": cluster.access_key,
        "AWS_SECRET_ACCESS_KEY": cluster.secret_key,
        "AWS_DEFAULT_REGION": "us-east-1",
        "AWS_CA_BUNDLE": ca,
        "AWS": f"aws --endpoint-url {cluster.endpoint}",
        "RESTIC_PASSWORD": "restic",
        "RESTIC_REPOSITORY": f"s3:{cluster.endpoint}/{bucket}",
        "RCLONE_CA_CERT": ca,
        "RCLONE_S3_PROVIDER": "Minio",
        "RCLONE_S3_ENDPOINT": cluster.endpoint,
        "RCLONE_S3_ENV_AUTH": "true",
    }
    exported = "".join(f"export {name}='{value}'\n" for name, value in settings.items())
    done = ssh(
        "minio1",
        "sh",
        "-e",
        stdin=f"apt-get install -qq -y {client} > /dev/null 2>&1\n{exported}{OTHER_CLIENTS[client]}\n",
    )
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-2000:]
