"""What the test of the AWS catalogue creates with botocore."""
import functools
import json

import botocore.session

REGION = "eu-west-1"
IMAGE_URI = f"123456789012.dkr.ecr.{REGION}.amazonaws.com/parent:latest"
TRUST = json.dumps({"Version": "2012-10-17", "Statement": [
    {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}}]})


def clients(url):
    """A function from the name of a service to its client."""
    session = botocore.session.get_session()
    session.set_credentials("test", "test")
    return functools.cache(lambda service: session.create_client(service, REGION, endpoint_url=url))


def create_network(ec2):
    vpc = ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
    subnets = [ec2.create_subnet(VpcId=vpc, CidrBlock=f"10.0.{number}.0/24", AvailabilityZone=REGION + zone)
               for number, zone in enumerate("ab")]
    gateway = ec2.create_internet_gateway()["InternetGateway"]["InternetGatewayId"]
    ec2.attach_internet_gateway(InternetGatewayId=gateway, VpcId=vpc)
    return {
        "vpc": vpc,
        "subnet": subnets[0]["Subnet"]["SubnetId"],
        "other_subnet": subnets[1]["Subnet"]["SubnetId"],
        "gateway": gateway,
        "route_table": ec2.create_route_table(VpcId=vpc)["RouteTable"]["RouteTableId"],
        "security_group": ec2.create_security_group(GroupName="parent", Description="test", VpcId=vpc)["GroupId"],
        "image": ec2.describe_images(Owners=["amazon"])["Images"][0]["ImageId"],
    }


def create_rest_api(gateway):
    api = gateway.create_rest_api(name="parent")
    [root] = gateway.get_resources(restApiId=api["id"])["items"]
    method = {"restApiId": api["id"], "resourceId": root["id"], "httpMethod": "GET"}
    gateway.put_method(**method, authorizationType="NONE")
    gateway.put_integration(**method, type="MOCK")
    return {"rest_api": api["id"], "deployment": gateway.create_deployment(restApiId=api["id"])["id"]}


def create_parents(aws):
    """Creates what the fixtures refer to, and returns their variable `ids`."""
    ids = create_network(aws("ec2")) | create_rest_api(aws("apigateway"))
    ids["role"] = aws("iam").create_role(RoleName="parent", AssumeRolePolicyDocument=TRUST)["Role"]["Arn"]
    ids["key"] = aws("kms").create_key()["KeyMetadata"]["KeyId"]
    ids["user_pool"] = aws("cognito-idp").create_user_pool(PoolName="parent")["UserPool"]["Id"]
    ids["http_api"] = aws("apigatewayv2").create_api(Name="parent", ProtocolType="HTTP")["ApiId"]
    zone = aws("route53").create_hosted_zone(Name="example.com", CallerReference="parent")
    ids["zone"] = zone["HostedZone"]["Id"].split("/")[-1]
    aws("iam").create_user(UserName="parent")
    aws("iam").create_group(GroupName="parent")
    aws("s3").create_bucket(Bucket="parent", CreateBucketConfiguration={"LocationConstraint": REGION})
    aws("logs").create_log_group(logGroupName="parent")
    aws("ecr").create_repository(repositoryName="parent")
    aws("events").create_event_bus(Name="parent")
    aws("ec2").create_launch_template(LaunchTemplateName="parent",
                                      LaunchTemplateData={"ImageId": ids["image"], "InstanceType": "t3.micro"})
    aws("ecs").create_cluster(clusterName="parent")
    aws("ecs").register_task_definition(family="parent",
                                        containerDefinitions=[{"name": "a", "image": "a", "memory": 128}])
    aws("eks").create_cluster(name="parent", roleArn=ids["role"], resourcesVpcConfig={})
    aws("rds").create_db_cluster(DBClusterIdentifier="parent", Engine="aurora-postgresql", MasterUsername="master",
                                 MasterUserPassword="password")
    aws("lambda").create_function(FunctionName="parent", Role=ids["role"], PackageType="Image",
                                  Code={"ImageUri": IMAGE_URI})
    return ids


def create_replication_group(elasticache):
    settings = {"Engine": "redis", "EngineVersion": "7.1.0", "CacheNodeType": "cache.t3.micro"}
    elasticache.create_replication_group(ReplicationGroupId="taken-group", ReplicationGroupDescription="test",
                                         NumCacheClusters=1, **settings)
    # The provider also reads the group's member, which moto names but does not create.
    elasticache.create_cache_cluster(CacheClusterId="taken-group-001", NumCacheNodes=1, **settings)


def slow_creates(aws, ids):
    """For each type whose create the provider waits ten seconds or more for, a function that makes its fixture."""
    def call(service, operation, **arguments):
        return lambda: getattr(aws(service), operation)(**arguments)

    subnets = [ids["subnet"], ids["other_subnet"]]
    master = {"MasterUsername": "master", "MasterUserPassword": "Password1"}
    record = {"Name": "taken.example.com", "Type": "A", "TTL": 60, "ResourceRecords": [{"Value": "192.0.2.1"}]}
    return {
        "aws_alb": call("elbv2", "create_load_balancer", Name="taken-alb", Subnets=subnets),
        "aws_cloudformation_stack": call(
            "cloudformation", "create_stack", StackName="taken",
            TemplateBody=json.dumps({"Resources": {"Topic": {"Type": "AWS::SNS::Topic"}}})),
        "aws_db_event_subscription": call("rds", "create_event_subscription", SubscriptionName="taken",
                                          SnsTopicArn=f"arn:aws:sns:{REGION}:123456789012:parent"),
        "aws_db_instance": call("rds", "create_db_instance", DBInstanceIdentifier="taken", Engine="postgres",
                                DBInstanceClass="db.t3.micro", AllocatedStorage=20, **master),
        "aws_ecs_cluster": call("ecs", "create_cluster", clusterName="taken"),
        "aws_elasticache_cluster": call("elasticache", "create_cache_cluster", CacheClusterId="taken",
                                        Engine="memcached", EngineVersion="1.6.22", CacheNodeType="cache.t3.micro",
                                        NumCacheNodes=1),
        "aws_elasticache_replication_group": lambda: create_replication_group(aws("elasticache")),
        "aws_kinesis_stream": call("kinesis", "create_stream", StreamName="taken", ShardCount=1),
        "aws_lambda_function": call("lambda", "create_function", FunctionName="taken", Role=ids["role"],
                                    PackageType="Image", Code={"ImageUri": IMAGE_URI}),
        "aws_lb": call("elbv2", "create_load_balancer", Name="taken", Subnets=subnets),
        "aws_opensearch_domain": call("opensearch", "create_domain", DomainName="taken"),
        "aws_rds_cluster": call("rds", "create_db_cluster", DBClusterIdentifier="taken", Engine="aurora-postgresql",
                                **master),
        "aws_rds_cluster_instance": call("rds", "create_db_instance", DBInstanceIdentifier="taken-member",
                                         DBClusterIdentifier="parent", Engine="aurora-postgresql",
                                         DBInstanceClass="db.t3.medium"),
        "aws_route53_record": call("route53", "change_resource_record_sets", HostedZoneId=ids["zone"],
                                   ChangeBatch={"Changes": [{"Action": "CREATE", "ResourceRecordSet": record}]}),
        "aws_sqs_queue": call("sqs", "create_queue", QueueName="taken"),
    }
